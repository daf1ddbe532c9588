package signedqr

import (
	"encoding/binary"
	"errors"
	"testing"
)

// A progressive JPEG in colour takes many times the memory of its pixels.
func TestAPictureIsBoundedByWhatDecodingTakes(t *testing.T) {
	b := []byte("\xff\xd8\xff\xe0\x00\x07JFIF\x00\xff\xc2\x00\x11\x08")
	b = binary.BigEndian.AppendUint32(b, 5000<<16|5000)
	b = append(b, "\x03\x01\x11\x00\x02\x11\x00\x03\x11\x00\xff\xd9"...)
	if _, err := (Keys{}).Examine(b); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a picture that takes 375 MB: %v", err)
	}
}
