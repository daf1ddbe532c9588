package edition

import (
	"motcua/crypto/digest"
	"motcua/directory/lazy"
)

var fileMember = lazy.Regexp(`"file"\s*:\s*"([0-9a-f]{64})"`)

// FilesIn returns the files of the catalogue that a form or the body of an annex names: each member "file" whose value
// is a digest. The files themselves are in no edition.
func FilesIn(json []byte) (ids []digest.Digest) {
	for _, m := range fileMember().FindAllSubmatch(json, -1) {
		if id, err := digest.Parse(string(m[1])); err == nil && !id.IsZero() {
			ids = append(ids, id)
		}
	}
	return ids
}
