//go:build unix

package main

import (
	"fmt"
	"image"
	"image/draw"
	"math/rand/v2"
	"strings"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"motcua/node/document/layout"
)

// Real papers about people are not public, so names and identity numbers are measured on made-up ones. A line of a
// layout is "x|style|text": the middle of the text in thousandths of the page, or with "<" its left edge. A line that
// begins with "&" stands beside the one before.
const letterhead = `250|b|ỦY BAN NHÂN DÂN
&690|b|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
250|b|XÃ {PLACE}
&690|b|Độc lập - Tự do - Hạnh phúc

250|r|Số: {number}
&690|i|{place}, ngày {day} tháng {month} năm {year}

`

const motto = `500|b|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
500|b|Độc lập - Tự do - Hạnh phúc
<120|r|Số: {number}

`

type paperLayout struct {
	kind, symbol string
	people       int
	lines        string
}

func layouts() []paperLayout {
	return []paperLayout{
		{"Giấy khai sinh", "/{year}", 3, motto + `500|b|GIẤY KHAI SINH

<120|r|Họ, chữ đệm, tên: {NAME1}
<120|r|Ngày, tháng, năm sinh: 02/11/2015
<120|r|Số định danh cá nhân: {id1}
<120|r|Họ, chữ đệm, tên người mẹ: {NAME2}
<120|r|Năm sinh: 1990      Dân tộc: Kinh      Quốc tịch: Việt Nam
<120|r|Giấy tờ tùy thân: Thẻ căn cước số {id2}
<120|r|Họ, chữ đệm, tên người cha: {NAME3}
<120|r|Giấy tờ tùy thân: Thẻ căn cước số {id3}
<120|r|Nơi đăng ký khai sinh: Ủy ban nhân dân xã {place}
<120|r|Ngày, tháng, năm đăng ký: {day}/{month}/{year}`},
		{"Trích lục khai tử", "/{year}/TLKT-BS", 1, letterhead + `500|b|TRÍCH LỤC KHAI TỬ
500|r|(BẢN SAO)

<120|r|Họ, chữ đệm, tên: {NAME1}
<120|r|Ngày, tháng, năm sinh: 15/06/1941
<120|r|Số định danh cá nhân: {id1}
<120|r|Đã chết vào lúc 04 giờ 30 phút, ngày 03 tháng 01 năm 2016`},
		{"Giấy chứng nhận kết hôn", "/{year}", 2, motto + `500|b|GIẤY CHỨNG NHẬN KẾT HÔN

<80|r|Họ, chữ đệm, tên vợ:
&<530|r|Họ, chữ đệm, tên chồng:
<80|b|{NAME1}
&<530|b|{NAME2}
<80|r|Giấy tờ tùy thân: Căn cước
&<530|r|Giấy tờ tùy thân: Căn cước
<80|r|số {id1}
&<530|r|số {id2}
<80|r|Nơi đăng ký kết hôn: Ủy ban nhân dân xã {place}
<80|r|Ngày, tháng, năm đăng ký: {day}/{month}/{year}`},
		{"Quyết định", "/QĐ-UBND", 1, letterhead + `500|b|QUYẾT ĐỊNH
500|b|Về việc trợ cấp hưu trí xã hội

<120|i|Căn cứ Quyết định số 15/QĐ-UBND ngày 02 tháng 01 năm 2016;
<120|r|Điều 1. Trợ cấp hằng tháng cho bà {name1}, sinh năm 1940,
<120|r|số căn cước {id1}, cư trú tại xã {place}.`},
	}
}

// certificates makes up papers about people who do not exist.
func certificates(n int, seed uint64) (out []sample) {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(list string) string { all := strings.Split(list, ", "); return all[r.IntN(len(all))] }
	for i := range n {
		l, place := layouts()[i%len(layouts())], pick("Diên Khánh, Vạn Ninh, Cam Lâm, Suối Hiệp, Tu Bông, Đại Lãnh")
		year, month, day := fmt.Sprint(2017+r.IntN(9)), fmt.Sprintf("%02d", 1+r.IntN(12)), fmt.Sprintf("%02d", 1+r.IntN(28))
		number := fmt.Sprint(1+r.IntN(999)) + strings.ReplaceAll(l.symbol, "{year}", year)
		values := []string{
			"{number}", number, "{place}", place, "{PLACE}", strings.ToUpper(place), "{year}", year, "{month}", month,
			"{day}", day,
		}
		var names, ids []string
		for p := 1; p <= l.people; p++ {
			name := pick("Nguyễn, Trần, Lê, Phạm, Huỳnh, Võ, Đặng, Lưu, Cao, Đoàn, Mấu, Tạ") + " " +
				pick("Thị, Văn, Minh, Thanh, Đức, Bảo, Mỹ, Hồng, Tấn") + " " +
				pick("An, Bình, Cường, Dũng, Hằng, Hiếu, Hương, Khải, Lệ, Nghĩa, Phượng, Quỳnh, Thảo, Tuấn, Việt, Yến")
			id := fmt.Sprintf("056%09d", r.IntN(400_000_000))
			names, ids = append(names, name), append(ids, id)
			values = append(values, fmt.Sprintf("{name%d}", p), name, fmt.Sprintf("{NAME%d}", p), strings.ToUpper(name),
				fmt.Sprintf("{id%d}", p), id)
		}
		out = append(out, sample{
			fmt.Sprintf("made-up %d", i+1), pack(typeset(strings.NewReplacer(values...).Replace(l.lines)), 85),
			[]string{
				l.kind, number, year + "-" + month + "-" + day, "Ủy ban nhân dân xã " + place,
				strings.Join(names, ";"), strings.Join(ids, ";"),
			},
		})
	}
	return out
}

// typeset draws lines on A4 at 200 dpi, in 13 points.
func typeset(lines string) *image.Gray {
	page := image.NewGray(image.Rect(0, 0, 1654, 2339))
	draw.Draw(page, page.Rect, image.White, image.Point{}, draw.Src)
	y := 150
	for line := range strings.SplitSeq(lines, "\n") {
		line, beside := strings.CutPrefix(line, "&")
		if !beside {
			y += 56
		}
		line, fromLeft := strings.CutPrefix(line, "<")
		cells := strings.Split(line, "|")
		if len(cells) < 3 {
			continue
		}
		var x int
		fmt.Sscan(cells[0], &x)
		d := font.Drawer{Dst: page, Src: image.Black, Face: face(cells[1]), Dot: fixed.P(x*page.Rect.Dx()/1000, y)}
		if !fromLeft {
			d.Dot.X -= d.MeasureString(cells[2]) / 2
		}
		d.DrawString(cells[2])
	}
	return page
}

func face(style string) font.Face {
	regular, bold, italic := layout.Fonts()
	f, _ := opentype.Parse(map[string][]byte{"r": regular, "b": bold, "i": italic}[style]) // they are built in
	face, _ := opentype.NewFace(f, &opentype.FaceOptions{Size: 13, DPI: 200})
	return face
}
