package main

import (
	"bytes"
	"io"
	"net/http"

	"github.com/open-telemetry/opamp-go/protobufs"
	"google.golang.org/protobuf/proto"
)

// poller is the keep-alive connection of one agent that polls.
type poller struct {
	client *http.Client
	url    string
	token  string
}

func (a *agent) beginPolling() error {
	client := &http.Client{Transport: &http.Transport{DialContext: a.dial, TLSClientConfig: a.load.tlsConfig()}}
	a.poller = &poller{client: client, url: a.load.url + "/v1/opamp", token: a.load.token}
	return a.send()
}

// poll sends one message, with retries, and hands over the response.
func (a *agent) poll(message []byte) error {
	for failures := 0; ; failures++ {
		response, body, err := a.poller.post(message)
		if err == nil && response.StatusCode == http.StatusOK {
			var answer protobufs.ServerToAgent
			if err := proto.Unmarshal(body, &answer); err != nil {
				return err
			}
			// The caller holds the lock that a reply to the response needs.
			go a.answered(&answer)
			return nil
		}
		if err != nil {
			response = nil
		}
		if err := a.awaitRetry(response, failures); err != nil {
			return err
		}
	}
}

func (p *poller) post(message []byte) (*http.Response, []byte, error) {
	request, err := http.NewRequest(http.MethodPost, p.url, bytes.NewReader(message))
	if err != nil {
		return nil, nil, err
	}
	request.Header.Set("Authorization", "Bearer "+p.token)
	request.Header.Set("Content-Type", "application/x-protobuf")
	response, err := p.client.Do(request)
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	return response, body, err
}
