package main

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"math/rand/v2"
	"net/http"
	"sync"
	"time"
)

// The timeouts that the server gives a collector, for the connection and the response together.
// They end before the exporter's first retry, which is due after about five seconds.
const (
	metricsTimeout = 3 * time.Second
	logsTimeout    = 2 * time.Second
)

// collector sends the self-telemetry of one process, with a connection for each signal.
type collector struct {
	agent         *agent
	script        *script
	started       time.Time
	alive         context.Context
	cancel        context.CancelFunc
	metrics, logs *http.Client

	mu       sync.Mutex
	reported time.Time
	// multiple is how many times it has handled the recorded traffic.
	multiple float64
	kept     bool
}

func startCollector(a *agent, recorded *script) *collector {
	now := time.Now()
	c := &collector{agent: a, script: recorded, started: now, reported: now, metrics: a.exporter(metricsTimeout), logs: a.exporter(logsTimeout)}
	c.alive, c.cancel = context.WithCancel(context.Background())
	if s := a.load.reports.schedule.Load(); s != nil {
		c.report(s, s.interval)
	}
	return c
}

// exporter has the transport of the OpenTelemetry SDK, which offers h2 by ALPN.
func (a *agent) exporter(timeout time.Duration) *http.Client {
	return &http.Client{Timeout: timeout, Transport: &http.Transport{
		DialContext: a.dial, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: true,
		TLSHandshakeTimeout: 10 * time.Second, IdleConnTimeout: 90 * time.Second, MaxConnsPerHost: 1,
	}}
}

func (c *collector) stop() {
	c.cancel()
	c.metrics.CloseIdleConnections()
	c.logs.CloseIdleConnections()
}

// report sends reports in the background, until the schedule or the collector ends.
func (c *collector) report(s *schedule, first time.Duration) {
	s.running.Go(func() {
		until, cancel := context.WithCancel(s.active)
		defer cancel()
		defer context.AfterFunc(c.alive, cancel)()
		every(until, first, s.interval, func() {
			c.sendMetrics()
			if c.script.Errors != nil {
				c.sendLogs(c.script.Errors)
			}
		})
	})
}

func (c *collector) sendMetrics() {
	c.mu.Lock()
	defer c.mu.Unlock()
	now, template, reports := time.Now(), c.script.report, c.agent.load.reports
	// A host has half to twice the recorded traffic in 30 seconds, and varies by 2%.
	c.multiple += now.Sub(c.reported).Seconds() / 30 * (0.5 + 1.5*c.agent.fraction) * (0.98 + 0.04*rand.Float64())
	c.reported = now
	report := c.agent.own(template.body)
	template.fill(report, c.started, now, c.multiple)
	kept, failure := reports.post(c.metrics, "metrics", report)
	reports.count(failure, c.kept, kept)
	c.kept = kept
}

func (c *collector) sendLogs(recorded []byte) {
	logs, now := c.agent.own(recorded), uint64(time.Now().UnixNano())
	visit(logs, logTimes, func(value []byte) { binary.LittleEndian.PutUint64(value, now) })
	c.agent.load.reports.post(c.logs, "logs", logs)
}
