package directory

import (
	_ "embed"
	"encoding/json"
	"fmt"

	"motcua/directory/lazy"
)

// BlockRef begins a form's reference to one of its blocks.
const BlockRef = "#/$defs/"

//go:embed blocks.json
var blocksFile []byte

// Blocks are the parts that many forms share, by name: a place, an identity paper, a person. Package node/dossier/form
// describes them.
func Blocks() map[string]json.RawMessage {
	var out map[string]json.RawMessage
	if err := json.Unmarshal(blocksFile, &out); err != nil {
		panic(fmt.Sprintf("directory: blocks.json: %v", err)) // a fault of the build
	}
	return out
}

var blockRef = lazy.Regexp(`"\$ref"\s*:\s*"#/\$defs/([a-z0-9_]+)"`)

// WithBlocks copies into a form the shared blocks that it refers to and lacks. So a published form is complete in
// itself, and means the same to every later version. A form that lacks none is returned as it is.
func WithBlocks(form json.RawMessage) (json.RawMessage, error) {
	refs := blockRef().FindAllSubmatch(form, -1)
	if len(refs) == 0 {
		return form, nil
	}
	var members map[string]json.RawMessage
	if err := json.Unmarshal(form, &members); err != nil {
		return nil, fmt.Errorf("form: %w", err)
	}
	var own map[string]json.RawMessage
	if b := members["$defs"]; b != nil {
		if err := json.Unmarshal(b, &own); err != nil {
			return nil, fmt.Errorf("form: $defs: %w", err)
		}
	}
	if own == nil {
		own = map[string]json.RawMessage{}
	}
	shared, had := Blocks(), len(own)
	for ; len(refs) > 0; refs = refs[1:] {
		if name := string(refs[0][1]); own[name] == nil && shared[name] != nil {
			own[name], refs = shared[name], append(refs, blockRef().FindAllSubmatch(shared[name], -1)...)
		}
	}
	if len(own) == had {
		return form, nil
	}
	members["$defs"], _ = json.Marshal(own) // it was read from JSON
	return json.Marshal(members)
}
