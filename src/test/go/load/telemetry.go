package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptrace"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

// compressors are reused, because a new one allocates a megabyte on the cores of the server.
var compressors = sync.Pool{New: func() any { return must(gzip.NewWriterLevel(nil, gzip.BestSpeed)) }}

// telemetry posts the self-telemetry of all collectors, and counts their metrics reports.
type telemetry struct {
	url   string
	token string
	// schedule is nil while self-telemetry is off.
	schedule atomic.Pointer[schedule]
	accepted atomic.Int64
	// kept counts the collectors whose last report went over a connection that was already open.
	kept   atomic.Int64
	mu     sync.Mutex
	failed map[string]int
}

type schedule struct {
	interval time.Duration
	active   context.Context
	cancel   context.CancelFunc
	running  sync.WaitGroup
}

func newTelemetry(url, token string) *telemetry {
	return &telemetry{url: url + "/otlp/v1/", token: token, failed: map[string]int{}}
}

// start turns self-telemetry on. Collectors that already run are spread over the interval, and
// share at most this many connections.
func (t *telemetry) start(interval time.Duration, agents []*agent, connections int) {
	t.stop()
	s := &schedule{interval: interval}
	s.active, s.cancel = context.WithCancel(context.Background())
	t.schedule.Store(s)
	for i, a := range agents {
		c := a.supervisor.collector.Load()
		if c == nil {
			exitOn(errors.New("send \"report\" before the agents connect, or when all are configured"))
		}
		c.metrics = agents[i%connections].supervisor.collector.Load().metrics
		c.report(s, time.Duration(a.fraction*float64(interval)))
	}
}

func (t *telemetry) stop() {
	if s := t.schedule.Swap(nil); s != nil {
		s.cancel()
		s.running.Wait()
	}
}

func (t *telemetry) count(failure string, wasKept, isKept bool) {
	if isKept && !wasKept {
		t.kept.Add(1)
	} else if wasKept && !isKept {
		t.kept.Add(-1)
	}
	if failure == "" {
		t.accepted.Add(1)
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.failed[failure]++
}

// failures counts the failed reports by reason.
func (t *telemetry) failures() map[string]int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.failed)
}

// post says whether the connection was already open, and why the report failed, if it did.
func (t *telemetry) post(client *http.Client, signal string, report []byte) (bool, string) {
	var connected, reused atomic.Bool
	trace := &httptrace.ClientTrace{
		GetConn: func(string) {
			connected.Store(false)
			reused.Store(false)
		},
		GotConn: func(info httptrace.GotConnInfo) {
			connected.Store(true)
			reused.Store(info.Reused)
		},
	}
	request := must(http.NewRequestWithContext(
		httptrace.WithClientTrace(context.Background(), trace), http.MethodPost, t.url+signal, compress(report)))
	// A collector sends it chunked.
	request.ContentLength = -1
	request.Header.Set("Authorization", "Bearer "+t.token)
	request.Header.Set("Content-Type", "application/x-protobuf")
	request.Header.Set("Content-Encoding", "gzip")
	response, err := client.Do(request)
	var body []byte
	if err == nil {
		body, err = io.ReadAll(response.Body)
		_ = response.Body.Close()
	}
	switch {
	case err != nil && !connected.Load():
		return false, "no connection: " + cause(err)
	case err != nil:
		return reused.Load(), "no response: " + cause(err)
	case response.StatusCode != http.StatusOK:
		return reused.Load(), fmt.Sprintf("status %d", response.StatusCode)
	case len(body) > 0:
		// A discarded report has 200, and the reason as the only text of a partial success.
		return reused.Load(), "status 200: " + string(body[min(4, len(body)):])
	}
	return reused.Load(), ""
}

// cause is without the addresses, which differ for each connection.
func cause(err error) string {
	if os.IsTimeout(err) {
		return "timeout"
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err.Error()
}

func compress(report []byte) io.Reader {
	var zipped bytes.Buffer
	writer := compressors.Get().(*gzip.Writer)
	defer compressors.Put(writer)
	writer.Reset(&zipped)
	must(writer.Write(report))
	exitOn(writer.Close())
	return &zipped
}
