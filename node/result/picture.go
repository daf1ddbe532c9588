package result

import (
	"image"

	"motcua/crypto/digest"
	"motcua/node/base/cache"
	"motcua/node/document/pdf"
	"motcua/node/signing"
	"motcua/node/signing/signer"
)

// pictures are the last ones that were read, by the digest of their file: every result bears the same seal and hand.
var pictures = cache.NewLRU[digest.Digest, image.Image](16)

// pictureOf is the seal or hand signature of a key, ready for package pades; nil for none.
func pictureOf(k signing.Key) (image.Image, error) {
	name := digest.Of(k.Picture)
	if m, ok := pictures.Get(name); ok {
		return m, nil
	}
	m, err := signer.ReadPicture(k.Picture)
	if err != nil || m == nil {
		return nil, err
	}
	m = pdf.PictureOf(m)
	pictures.Add(name, m)
	return m, nil
}
