package pades

import "time"

// TryStamp has a content stamped as a signature would be. It returns the time of the stamp, zero if the answer is no
// time stamp of that content.
func TryStamp(content []byte, stamp func(request []byte) []byte) time.Time {
	attribute := readValue(stampOf(content, Options{Stamp: stamp}), 0).at(0)
	token, ok := readSignedData(attribute.at(1, 0).raw)
	if !ok {
		return time.Time{}
	}
	return token.stamps(content)
}
