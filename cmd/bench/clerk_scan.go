package bench

import (
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"math/rand/v2"

	"golang.org/x/image/draw"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/demo/specimen"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
)

// madeUpScan is a PDF of about 2 MB as a scanner makes it: pages of A4 in colour at 200 dpi.
func madeUpScan() ([]byte, error) {
	page, err := scannedPage()
	if err != nil {
		return nil, err
	}
	doc, err := scan.Open(page)
	b := pdf.NewBinder()
	for i := 0; i < workday.ScanPages && err == nil; i++ {
		err = doc.Bind(b, 0, 0)
	}
	return b.Bytes(), err
}

func scannedPage() ([]byte, error) {
	const width, height, grain, size = 1654, 2339, 8, 2e6 / workday.ScanPages
	scanner, err := specimen.NewScanner()
	if err != nil {
		return nil, err
	}
	drawn, err := scanner.PNG(specimen.Paper{Title: "Tờ khai cấp giấy xác nhận tình trạng hôn nhân"})
	if err != nil {
		return nil, err
	}
	paper, err := png.Decode(bytes.NewReader(drawn))
	if err != nil {
		return nil, err
	}
	m, r := image.NewRGBA(image.Rect(0, 0, width, height)), rand.New(rand.NewPCG(1, 1))
	draw.NearestNeighbor.Scale(m, m.Rect, paper, paper.Bounds(), draw.Src, nil)
	for p := m.Pix; len(p) > 0; p = p[4:] {
		darker := byte(r.IntN(grain))
		p[0], p[1], p[2] = p[0]-min(p[0], darker), p[1]-min(p[1], darker), p[2]-min(p[2], darker)
	}
	var out bytes.Buffer
	for quality := 75; err == nil && out.Len() < size && quality <= 100; quality += 2 {
		out.Reset()
		err = jpeg.Encode(&out, m, &jpeg.Options{Quality: quality})
	}
	return out.Bytes(), err
}
