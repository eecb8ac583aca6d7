package main

import (
	"fmt"
	"strings"

	"go.opentelemetry.io/collector/component"
	"go.opentelemetry.io/collector/confmap"
)

// Parts that decode themselves hide from reflection what they take. A trial asks them: it decodes
// settings as the collector does, and looks at what is refused.
type trial struct {
	create func() component.Config
}

// decode gives the configuration that settings lead to.
func (t trial) decode(settings map[string]any) (config component.Config, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	config = t.create()
	err = confmap.NewFromStringMap(settings).Unmarshal(&config)
	return config, err
}

// place wraps a value into the settings that lead to it.
type place func(value any) map[string]any

func top(value any) map[string]any {
	return value.(map[string]any)
}

func (p place) key(name string) place {
	return func(value any) map[string]any { return p(map[string]any{name: value}) }
}

func (p place) item() place {
	return func(value any) map[string]any { return p([]any{value}) }
}

// samples of each shape; several, because a part may look inside.
var samples = map[string][]any{
	"map":  {map[string]any{"a": "x"}, map[string]any{"a": 1}, map[string]any{"a": map[string]any{}}},
	"list": {[]any{}, []any{"x"}, []any{map[string]any{"a": "x"}}},
	"text": {"x"},
}

// own is the shape that the type of a field stands for.
var own = map[string]string{
	"object": "map", "map": "map", "list": "list", "string": "text", "duration": "text",
}

// observe fills in what only trials tell: which other shapes a field refuses, and whether an object
// takes keys that it does not list. Outside of parts that decode themselves reflection knows it.
//
// decodes tells whether what is around the field decodes without it; else nothing can be learnt.
func (t trial) observe(f *field, at place, custom, decodes bool) {
	custom = custom || f.Custom
	if custom && decodes && f.Type != "any" {
		for _, shape := range []string{"list", "map", "text"} {
			if shape != own[f.Type] && !t.takes(at, shape) {
				f.Refuses = append(f.Refuses, shape)
			}
		}
	}
	t.observeInside(f, at, custom, decodes)
}

func (t trial) observeInside(f *field, at place, custom, decodes bool) {
	switch f.Type {
	case "object":
		_, err := t.decode(at(map[string]any{}))
		inside := decodes && err == nil
		if custom && inside {
			_, err := t.decode(at(map[string]any{"no_such_setting": "x"}))
			f.Open = err == nil
		}
		for key, each := range f.Fields {
			t.observe(each, at.key(key), custom, inside)
		}
	case "list":
		if f.Items != nil {
			t.observe(f.Items, at.item(), custom, decodes)
		}
	case "map":
		if f.Items != nil {
			t.observe(f.Items, at.key("a"), custom, decodes)
		}
	}
}

func (t trial) takes(at place, shape string) bool {
	for _, sample := range samples[shape] {
		_, err := t.decode(at(sample))
		if err == nil || strings.Contains(err.Error(), "invalid keys: a") {
			return true
		}
	}
	return false
}
