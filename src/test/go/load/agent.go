package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"
	"github.com/open-telemetry/opamp-go/protobufs"
	"google.golang.org/protobuf/proto"
)

// agent is the OpAMP client of one host. It behaves as opamp-go's.
type agent struct {
	load       *load
	number     int
	uid        uuid.UUID
	attributes markers
	// fraction is a random number below 1, for what differs between hosts.
	fraction   float64
	supervisor supervisor
	poller     *poller
	asked      atomic.Bool
	registered atomic.Bool
	// retryAt is the end of its latest backoff, in Unix milliseconds.
	retryAt atomic.Int64

	writing  sync.Mutex
	socket   *websocket.Conn
	sequence uint64
	// state has the latest value of each field, and pending those that wait for a connection.
	state, pending *protobufs.AgentToServer
}

func newAgent(l *load, number int) *agent {
	a := &agent{load: l, number: number, fraction: rand.Float64(), uid: uuid.Must(uuid.NewV7()), attributes: markers{
		"host": fmt.Sprintf("bench-host-%06d", number),
		"site": fmt.Sprintf("bench-site-%04d", number/l.siteSize),
	}}
	a.supervisor.agent = a
	introduction := a.own(l.recording.Introduction)
	a.state, a.pending = decode(introduction), decode(introduction)
	return a
}

// own is a copy of a recorded message with this host's ID and attributes.
func (a *agent) own(recorded []byte) []byte {
	body := bytes.Clone(recorded)
	overwriteText(body, a.load.recording.InstanceID, a.uid.String())
	a.attributes.writeTo(body)
	return body
}

func (a *agent) start() {
	if a.load.polling {
		exitOn(a.beginPolling())
	} else {
		a.stayConnected()
	}
}

// stayConnected connects again at once when the connection is lost, and then sends only what has changed.
func (a *agent) stayConnected() {
	// The timeout is that of gorilla's default dialer, which opamp-go uses. It offers no ALPN.
	dialer := &websocket.Dialer{
		HandshakeTimeout: 45 * time.Second, ReadBufferSize: 1024,
		TLSClientConfig: a.load.tlsConfig(), NetDialContext: a.dial,
	}
	url := strings.Replace(a.load.url, "http", "ws", 1) + "/v1/opamp"
	for failures := 0; ; failures++ {
		socket, response, err := dialer.Dial(url, http.Header{"Authorization": {"Bearer " + a.load.token}})
		if err != nil {
			exitOn(a.awaitRetry(response, failures))
			continue
		}
		a.use(socket)
		if a.send() == nil {
			a.read(socket)
		}
		if a.registered.Swap(false) {
			a.load.disconnected()
		}
		a.load.lost.Add(1)
		_ = socket.Close()
		a.use(nil)
		failures = -1
	}
}

func (a *agent) use(socket *websocket.Conn) {
	a.writing.Lock()
	defer a.writing.Unlock()
	a.socket = socket
}

func update(message, change *protobufs.AgentToServer) {
	message.AgentDescription = cmp.Or(change.AgentDescription, message.AgentDescription)
	message.Health = cmp.Or(change.Health, message.Health)
	message.EffectiveConfig = cmp.Or(change.EffectiveConfig, message.EffectiveConfig)
	message.RemoteConfigStatus = cmp.Or(change.RemoteConfigStatus, message.RemoteConfigStatus)
	message.PackageStatuses = cmp.Or(change.PackageStatuses, message.PackageStatuses)
	message.CustomCapabilities = cmp.Or(change.CustomCapabilities, message.CustomCapabilities)
	message.AvailableComponents = cmp.Or(change.AvailableComponents, message.AvailableComponents)
}

// send merges the changes into one message. One that cannot be written is lost, and leaves a gap in the sequence.
func (a *agent) send(changes ...*protobufs.AgentToServer) error {
	a.writing.Lock()
	defer a.writing.Unlock()
	for _, change := range changes {
		update(a.state, change)
		update(a.pending, change)
	}
	if a.socket == nil && a.poller == nil {
		return nil
	}
	message := a.pending
	a.pending = &protobufs.AgentToServer{}
	message.InstanceUid = a.uid[:]
	message.SequenceNum = a.sequence
	a.sequence++
	message.Capabilities = a.state.Capabilities
	framed := must(proto.MarshalOptions{}.MarshalAppend([]byte{0}, message))
	if a.poller != nil {
		return a.poll(framed[1:])
	}
	return a.socket.WriteMessage(websocket.BinaryMessage, framed)
}

func (a *agent) sendHeartbeats(until context.Context, interval time.Duration) {
	if interval == 0 {
		return
	}
	every(until, rand.N(interval), interval, func() {
		if a.registered.Load() {
			a.asked.Store(true)
			_ = a.send()
		}
	})
}

func (a *agent) read(socket *websocket.Conn) {
	for {
		_, framed, err := socket.ReadMessage()
		if err != nil {
			return
		}
		var message protobufs.ServerToAgent
		if len(framed) == 0 || framed[0] != 0 || proto.Unmarshal(framed[1:], &message) != nil {
			panic("not an OpAMP message")
		}
		a.answered(&message)
	}
}

func (a *agent) answered(message *protobufs.ServerToAgent) {
	if !a.registered.Swap(true) {
		a.load.connected.Add(1)
	}
	if a.asked.Swap(false) {
		a.load.heartbeats.Add(1)
	}
	if message.ErrorResponse != nil {
		a.load.errors.Add(1)
	}
	if message.Flags&uint64(protobufs.ServerToAgentFlags_ServerToAgentFlags_ReportFullState) != 0 {
		a.load.fullStates.Add(1)
		_ = a.send(a.state, a.load.components)
	} else if message.Flags&uint64(protobufs.ServerToAgentFlags_ServerToAgentFlags_ReportAvailableComponents) != 0 {
		_ = a.send(a.load.components)
	}
	// A real supervisor restarts its collector for both. No benchmark expects them.
	if message.Command != nil {
		a.supervisor.note("restart-command")
	}
	if message.AgentIdentification != nil {
		a.supervisor.note("new-instance-uid")
	}
	if message.RemoteConfig != nil {
		a.supervisor.offered(message.RemoteConfig)
	}
}
