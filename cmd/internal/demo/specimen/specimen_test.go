package specimen

import (
	"bytes"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"motcua/node/store/blob"
)

func sample(name string) Paper {
	return Paper{
		Tint: Rose, Issuer: "Văn phòng đăng ký đất đai (mẫu)", Number: "Số: AA 000123", Title: "Giấy tờ về thửa đất",
		Fields: []Field{{"Người sử dụng", name}, {"Địa chỉ", "Số 12 đường Trần Quý Cáp, xã Diên Khánh, tỉnh Khánh Hòa, " +
			"gần chợ Thành và trường tiểu học"}},
		Sketch: true, Dated: "Khánh Hòa, ngày 02 tháng 03 năm 2020", Signer: "Giám đốc",
	}
}

func TestAScanIsTakenAsAPaperAndLeavesNoTraceOnTheNext(t *testing.T) {
	s, err := NewScanner()
	if err != nil {
		t.Fatal(err)
	}
	var files [][]byte
	for _, name := range []string{"Nguyễn Thị Ánh", "Lê Văn Được", "Nguyễn Thị Ánh"} {
		file, err := s.PNG(sample(name))
		if err != nil || blob.Judge(file) != nil {
			t.Fatalf("draw: %v; judge: %v", err, blob.Judge(file))
		}
		files = append(files, file)
	}
	if !bytes.Equal(files[0], files[2]) || bytes.Equal(files[0], files[1]) {
		t.Error("want the same bytes for the same paper, and others for another")
	}
	if dir := os.Getenv("MOTCUA_SHEETS"); dir != "" {
		os.WriteFile(filepath.Join(dir, "specimen.png"), files[0], 0o600)
	}
}

func TestEvenAnEmptyPaperSaysThatItIsASample(t *testing.T) {
	s, err := NewScanner()
	if err != nil {
		t.Fatal(err)
	}
	for tint := range Tint(len(tints)) {
		file, _ := s.PNG(Paper{Tint: tint})
		picture, err := png.Decode(bytes.NewReader(file))
		if err != nil {
			t.Fatal(err)
		}
		pixels := picture.(*image.Paletted).Pix
		notice := bytes.Count(pixels[(height-125)*width:], []byte{uint8(red) + shades - 1})
		watermark := bytes.Count(pixels[400*width:800*width], []byte{uint8(ornament) + 1})
		if notice < 100 || watermark < 10000 {
			t.Errorf("tint %d: %d pixels of the notice and %d of the watermark", tint, notice, watermark)
		}
	}
}
