package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"math"
	"math/rand"
	"net/http"
	"strconv"
	"time"
)

// awaitRetry waits as opamp-go does: for its exponential backoff, or for Retry-After if that is
// longer. It returns an error when a retry would not help.
func (l *load) awaitRetry(response *http.Response, failures int) error {
	seconds := min(60, 0.5*math.Pow(1.5, float64(failures))) * (0.5 + rand.Float64())
	switch {
	case response == nil:
		l.unanswered.Add(1)
	case response.StatusCode == http.StatusTooManyRequests || response.StatusCode == http.StatusServiceUnavailable:
		l.refused.Add(1)
		asked, _ := strconv.Atoi(response.Header.Get("Retry-After"))
		seconds = max(seconds, float64(asked))
	default:
		return fmt.Errorf("the server refused an agent with %d", response.StatusCode)
	}
	time.Sleep(time.Duration(seconds * float64(time.Second)))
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

// every calls work at this interval, from a random moment in the first one, until the context ends.
func every(until context.Context, interval time.Duration, work func()) {
	next := time.Now().Add(time.Duration(rand.Int63n(int64(interval))))
	for ; ; next = next.Add(interval) {
		select {
		case <-until.Done():
			return
		case <-time.After(time.Until(next)):
			work()
		}
	}
}
