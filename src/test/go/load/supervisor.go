package main

import (
	"bytes"
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/open-telemetry/opamp-go/protobufs"
)

// supervisor replays the recorded restart of a collector for each new configuration, also without a connection.
type supervisor struct {
	agent     *agent
	collector atomic.Pointer[collector]

	mu        sync.Mutex
	hash      []byte
	interrupt context.CancelFunc
	replayed  chan struct{}
	// history has the cause of each start of a collector.
	history []string

	// Only the current replay uses these.
	running    markers
	startTime  uint64
	configured bool
}

func (s *supervisor) note(cause string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.history = append(s.history, cause)
}

func (s *supervisor) starts() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(s.history, " ")
}

// offered ignores the configuration that it has: a supervisor restarts nothing, and its client sends no status twice.
func (s *supervisor) offered(offer *protobufs.AgentRemoteConfig) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if bytes.Equal(s.hash, offer.ConfigHash) {
		return
	}
	var config markers
	for _, file := range offer.GetConfig().GetConfigMap() {
		config = markersOf(file.Body)
	}
	l := s.agent.load
	next, cause := &l.recording.Change, strings.TrimPrefix(config["revision"], "bench-")
	if config["tenant"] == rejectedTenant {
		next, cause = &l.recording.Rejected, "rejected"
		l.rejected.Add(1)
	} else if s.hash == nil {
		next = &l.recording.First
	}
	l.starts.Add(1)
	s.history = append(s.history, cause)
	current, interrupt := context.WithCancel(context.Background())
	interruptPrevious, previous, replayed, hash := s.interrupt, s.replayed, make(chan struct{}), offer.ConfigHash
	s.hash, s.interrupt, s.replayed = hash, interrupt, replayed
	go func() {
		defer close(replayed)
		if previous != nil {
			interruptPrevious()
			<-previous
		}
		s.replay(current, next, hash, config)
	}()
}

func (s *supervisor) replay(current context.Context, recorded *script, hash []byte, config markers) {
	l := s.agent.load
	appliedAt, last := time.Now().Add(l.applyTimeout), recorded.Offered
	clock := healthClock{offered: uint64(last.UnixNano()), previousStart: s.startTime, seen: map[uint64]uint64{}}
	for _, next := range recorded.Steps {
		pause := next.At.Sub(last)
		if last = next.At; next.Kind == appliedStep {
			pause = time.Until(appliedAt)
		}
		if !sleep(current, pause) {
			return
		}
		switch running := s.collector.Load(); {
		case next.Kind == messageStep || next.Kind == appliedStep:
			s.send(next.Body, hash, clock)
		case next.Kind == startStep:
			if running != nil {
				running.stop()
			}
			s.running = config
			s.collector.Store(startCollector(s.agent, recorded))
		case running == nil || l.reports.schedule.Load() == nil:
			// There is no self-telemetry to send.
		case next.Kind == metricsStep:
			running.cancel()
			running.sendMetrics()
		case next.Kind == logsStep:
			running.sendLogs(next.Body)
		}
	}
	if !s.configured {
		s.configured = true
		l.configured.Add(1)
	}
}

func (s *supervisor) send(recorded, hash []byte, clock healthClock) {
	body := s.agent.own(recorded)
	s.running.writeTo(body)
	message := decode(body)
	if status := message.RemoteConfigStatus; status != nil {
		status.LastRemoteConfigHash = hash
	}
	if health := message.Health; health != nil {
		clock.set(health)
		s.startTime = max(s.startTime, health.StartTimeUnixNano)
	}
	_ = s.agent.send(message)
}

// healthClock gives each recorded time the moment at which a replay first sends it, in Unix nanoseconds.
type healthClock struct {
	offered, previousStart uint64
	seen                   map[uint64]uint64
}

func (c healthClock) set(health *protobufs.ComponentHealth) {
	health.StartTimeUnixNano = c.of(health.StartTimeUnixNano)
	health.StatusTimeUnixNano = c.of(health.StatusTimeUnixNano)
	for _, component := range health.ComponentHealthMap {
		c.set(component)
	}
}

func (c healthClock) of(recorded uint64) uint64 {
	switch {
	case int64(recorded) <= 0:
		return recorded
	case recorded < c.offered:
		return c.previousStart
	case c.seen[recorded] == 0:
		c.seen[recorded] = uint64(time.Now().UnixNano())
	}
	return c.seen[recorded]
}
