package pdfa

import (
	"encoding/binary"
	"math"
	"slices"
)

const profileName = "sRGB IEC61966-2.1"

var be = binary.BigEndian

// profile describes the colours of sRGB as a display profile of version 2 (ICC.1:2001-04).
func profile() []byte {
	const headerSize, entrySize = 128, 12

	white, curve := xyz(0.9642, 1, 0.8249), toneCurve()
	tags := []struct {
		name string
		data []byte
	}{
		{"desc", description(profileName)},
		{"cprt", append(typed("text"), "No copyright\x00"...)},
		{"wtpt", white},
		{"rXYZ", xyz(0.43607, 0.22249, 0.01392)},
		{"gXYZ", xyz(0.38515, 0.71687, 0.09708)},
		{"bXYZ", xyz(0.14307, 0.06061, 0.71410)},
		{"rTRC", curve},
		{"gTRC", curve},
		{"bTRC", curve},
	}

	table := be.AppendUint32(nil, uint32(len(tags)))
	start := headerSize + len(table) + entrySize*len(tags)
	var data []byte
	for _, tag := range tags {
		table = append(table, tag.name...)
		table = be.AppendUint32(table, uint32(start+len(data)))
		table = be.AppendUint32(table, uint32(len(tag.data)))
		data = append(data, tag.data...)
		data = append(data, make([]byte, -len(data)&3)...) // tags begin at multiples of four
	}

	header := make([]byte, headerSize)
	be.PutUint32(header, uint32(start+len(data)))
	copy(header[8:], "\x02\x10\x00\x00mntrRGB XYZ ") // version, class, and the two colour spaces
	copy(header[24:], "\x07\xeb\x00\x01\x00\x01")    // 1 January 2027
	copy(header[36:], "acsp")
	copy(header[68:], white[8:])
	return slices.Concat(header, table, data)
}

func typed(signature string) []byte { return append([]byte(signature), 0, 0, 0, 0) }

func description(text string) []byte {
	const otherScripts = 78 // bytes, left empty

	b := be.AppendUint32(typed("desc"), uint32(len(text)+1))
	return slices.Concat(b, []byte(text), make([]byte, 1+otherScripts))
}

func xyz(values ...float64) []byte {
	b := typed("XYZ ")
	for _, v := range values {
		b = be.AppendUint32(b, uint32(math.Round(v*(1<<16))))
	}
	return b
}

func toneCurve() []byte {
	const points = 256

	b := be.AppendUint32(typed("curv"), points)
	for i := range points {
		value := float64(i) / (points - 1)
		light := value / 12.92
		if value > 0.04045 {
			light = math.Pow((value+0.055)/1.055, 2.4)
		}
		b = be.AppendUint16(b, uint16(math.Round(light*math.MaxUint16)))
	}
	return b
}
