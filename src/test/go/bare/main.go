// Command bare is the least that an OpAMP server on opamp-go does: it keeps what agents say in
// memory, offers one configuration, and answers. It authenticates nobody and stores nothing. The
// figures of ours are put beside it.
package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"github.com/open-telemetry/opamp-go/protobufs"
	"github.com/open-telemetry/opamp-go/server"
	"github.com/open-telemetry/opamp-go/server/types"
)

type known struct {
	sequence    uint64
	description *protobufs.AgentDescription
	status      *protobufs.RemoteConfigStatus
	seen        time.Time
}

type state struct {
	mu     sync.Mutex
	agents map[string]*known
	body   []byte
	hash   []byte
}

func (s *state) answer(message *protobufs.AgentToServer) *protobufs.ServerToAgent {
	answer := &protobufs.ServerToAgent{
		InstanceUid: message.InstanceUid,
		Capabilities: uint64(protobufs.ServerCapabilities_ServerCapabilities_AcceptsStatus |
			protobufs.ServerCapabilities_ServerCapabilities_OffersRemoteConfig),
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	agent := s.agents[string(message.InstanceUid)]
	if agent == nil {
		agent = &known{}
		s.agents[string(message.InstanceUid)] = agent
	}
	if message.AgentDescription != nil {
		agent.description = message.AgentDescription
	} else if message.SequenceNum != agent.sequence+1 {
		answer.Flags = uint64(protobufs.ServerToAgentFlags_ServerToAgentFlags_ReportFullState)
	}
	if message.RemoteConfigStatus != nil {
		agent.status = message.RemoteConfigStatus
	}
	agent.sequence = message.SequenceNum
	agent.seen = time.Now()
	accepts := message.Capabilities & uint64(protobufs.AgentCapabilities_AgentCapabilities_AcceptsRemoteConfig)
	if accepts != 0 && (agent.status == nil || !bytes.Equal(agent.status.LastRemoteConfigHash, s.hash)) {
		answer.RemoteConfig = &protobufs.AgentRemoteConfig{
			ConfigHash: s.hash,
			Config: &protobufs.AgentConfigMap{ConfigMap: map[string]*protobufs.AgentConfigObject{
				"myriarch.yaml": {Body: s.body, ContentType: "text/yaml"},
			}},
		}
	}
	return answer
}

// loadTLS returns nil without a certificate.
func loadTLS(certFile, keyFile string) (*tls.Config, error) {
	if certFile == "" && keyFile == "" {
		return nil, nil
	}
	certificate, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		return nil, fmt.Errorf("-tls-cert and -tls-key: %w", err)
	}
	// Go prefers a post-quantum key exchange, which costs more and which JDK 25 does not have.
	return &tls.Config{Certificates: []tls.Certificate{certificate}, CurvePreferences: []tls.CurveID{tls.X25519}}, nil
}

func main() {
	size := flag.Int("bytes", 4096, "of the configuration that is offered")
	certFile := flag.String("tls-cert", "", "PEM file of the certificate; without it, plain HTTP")
	keyFile := flag.String("tls-key", "", "PEM file of its key")
	flag.Parse()
	tlsConfig, err := loadTLS(*certFile, *keyFile)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	body := bytes.Repeat([]byte("# just some text to make a file\n"), *size/32)
	hash := sha256.Sum256(body)
	s := &state{agents: map[string]*known{}, body: body, hash: hash[:]}
	opamp := server.New(nil)
	err = opamp.Start(server.StartSettings{
		ListenEndpoint: "127.0.0.1:0",
		TLSConfig:      tlsConfig,
		Settings: server.Settings{Callbacks: types.Callbacks{
			OnConnecting: func(*http.Request) types.ConnectionResponse {
				return types.ConnectionResponse{Accept: true, ConnectionCallbacks: types.ConnectionCallbacks{
					OnMessage: func(_ context.Context, _ types.Connection, message *protobufs.AgentToServer) *protobufs.ServerToAgent {
						return s.answer(message)
					},
				}}
			},
		}},
	})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	scheme := "http"
	if tlsConfig != nil {
		scheme = "https"
	}
	fmt.Printf("url: %s://%s\n", scheme, opamp.Addr())
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt, syscall.SIGTERM)
	<-stop
}
