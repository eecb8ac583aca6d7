package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"net/http"
	"strconv"
	"syscall"
	"time"
)

// awaitRetry waits as opamp-go does: for its exponential backoff, or for Retry-After if that is
// longer. It returns an error when a retry would not help.
func (a *agent) awaitRetry(response *http.Response, failures int) error {
	seconds := min(60, 0.5*math.Pow(1.5, float64(failures))) * (0.5 + rand.Float64())
	switch {
	case response == nil:
		a.load.unanswered.Add(1)
	case response.StatusCode == http.StatusTooManyRequests || response.StatusCode == http.StatusServiceUnavailable:
		a.load.refused.Add(1)
		asked, _ := strconv.Atoi(response.Header.Get("Retry-After"))
		seconds = max(seconds, float64(asked))
	case response.StatusCode >= http.StatusInternalServerError:
		a.load.refused.Add(1)
	default:
		return fmt.Errorf("the server refused an agent with %d", response.StatusCode)
	}
	pause := time.Duration(seconds * float64(time.Second))
	a.retryAt.Store(time.Now().Add(pause).UnixMilli())
	time.Sleep(pause)
	return nil
}

// tlsConfig accepts the certificate that the benchmark made for its own server, and counts each
// handshake for which the server has signed. As in a supervisor, no session is resumed.
func (l *load) tlsConfig() *tls.Config {
	return &tls.Config{InsecureSkipVerify: true, VerifyConnection: func(tls.ConnectionState) error {
		l.handshakes.Add(1)
		return nil
	}}
}

// dial connects to a random one of the endpoints, as through a Kubernetes Service.
func (a *agent) dial(until context.Context, network, address string) (net.Conn, error) {
	if endpoints := a.load.endpoints.Load(); endpoints != nil {
		if len(*endpoints) == 0 {
			return nil, syscall.ECONNREFUSED
		}
		address = (*endpoints)[rand.N(len(*endpoints))]
	}
	var dialer net.Dialer
	if a.load.ownAddresses {
		dialer.LocalAddr = &net.TCPAddr{IP: net.IPv4(127, byte(1+a.number>>16), byte(a.number>>8), byte(a.number))}
	}
	return dialer.DialContext(until, network, address)
}

// every calls work after the first pause and then at the interval, until the context ends.
func every(until context.Context, first, interval time.Duration, work func()) {
	for next := time.Now().Add(first); sleep(until, time.Until(next)); next = next.Add(interval) {
		work()
	}
}

// sleep is false if the context has ended.
func sleep(until context.Context, pause time.Duration) bool {
	select {
	case <-until.Done():
	case <-time.After(pause):
	}
	return until.Err() == nil
}
