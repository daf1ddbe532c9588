//go:build e2e

package main

import (
	"bytes"
	"fmt"
	"image/png"
	"strings"

	"motcua/cmd/internal/demo/tour"
	"motcua/crypto/golden"
	"motcua/node/testkit/chromium"
)

// takesPictures compares the pictures of the README and the manual with the pages, or makes them again.
func (v visitor) takesPictures() {
	defer v.withScripts()()
	v.Resize(1366, 680)
	defer v.resize(v.screen)
	v.picturesOfTheReadme()
	v.picturesOfTheCounter()
	v.picturesOfCasework()
}

func (v visitor) picturesOfTheReadme() {
	v.open(v.home + "/en/")
	v.Await(`document.querySelector('.leads') && document.querySelectorAll('.node.up').length == 10 &&
		!document.querySelector('.parcels')`)
	v.takes("start/tour")
	v.opensAtHome("/en/")
	v.takes("start/portal")
	v.doesIn("en", tour.Playing(tour.Citizen).Name)
	v.follow("/dossiers/H32")
	v.takes("start/dossier")
	v.doesIn("en", tour.Playing(tour.Head).Name)
	v.opensAtHome("/en/desk/list?view=progress&scope=all")
	v.takes("start/desk")
}

// picturesOfTheCounter stores nothing, so that the other steps meet the tour as it began.
func (v visitor) picturesOfTheCounter() {
	v.does(tour.Playing(tour.Clerk).Name)
	v.takes("vi/anh/hom-nay")

	v.opensAtHome("/vi/desk/counter")
	v.fill("Quét thẻ, số định danh", "056185000123")
	v.EvalOn(chromium.Labelled("Họ và tên"), `e.value = "Nguyễn Thị Lan"`)
	v.click("Giấy xác nhận độc thân")
	v.Await(`document.querySelector('.handed.listed') && !document.querySelector('[aria-busy]')`)
	v.takes("vi/anh/tiep-nhan")

	v.opensAtHome("/vi/desk/return")
	v.follow("/desk/return?dossier=")
	v.takes("vi/anh/tra-ket-qua")
}

func (v visitor) picturesOfCasework() {
	v.does(tour.Playing(tour.Specialist).Name)
	v.opensAtHome("/vi/desk/list?view=work")
	v.follow("/desk/dossiers/")
	v.takes("vi/anh/ho-so")
	v.press("Yêu cầu bổ sung")
	v.eval(`document.querySelector('.want [type=checkbox]').click(); ''`)
	v.setValue(".want [type=text]", "Thiếu chữ ký của người yêu cầu")
	v.takes("vi/anh/bo-sung")

	v.does(tour.Playing(tour.Signatory).Name)
	v.ticksRows(3)
	v.takes("vi/anh/trinh-ky")
	v.opensAtHome("/vi/desk/list?view=progress&scope=all")
	v.ticksRows(2)
	v.takes("vi/anh/danh-sach")
	v.opensAtHome("/vi/desk/lead?from=2026-09-15&to=2026-12-14") // the quarter that the tour has played
	v.takes("vi/anh/tinh-hinh")
}

func (v visitor) opensAtHome(path string) { v.open(v.journey.url(tour.Home, path)) }

// ticksRows ticks the first rows of the page's table.
func (v visitor) ticksRows(n int) {
	v.eval(fmt.Sprintf(`[...document.querySelectorAll('tbody [type=checkbox]')].slice(0, %d).forEach(e => e.click()); ''`,
		n))
}

// traits describe how a page looks, without its words and sizes: a line for each kind of element that is shown.
const traits = `[...document.body.querySelectorAll('*')].filter(e => e.checkVisibility()).map(e => {
	const s = getComputedStyle(e), classes = [...e.classList].map(c => '.' + c).join('');
	return [e.localName + classes, s.display, s.color, s.backgroundColor, s.fontSize, s.fontWeight].join(' ');
}).join('\n')`

// imagesAreLoaded holds when the window has its images, and the viewer its scan.
const imagesAreLoaded = `[...document.images].every(i => i.complete || !i.checkVisibility() ||
		i.getBoundingClientRect().top > innerHeight) &&
	[...document.querySelectorAll('iframe[name=viewer]')].map(f => [...f.contentDocument.images])
		.every(all => all.length && all.every(i => i.complete))`

// takes compares the page with a picture of the manual.
func (v visitor) takes(name string) {
	v.t.Helper()
	v.Await(imagesAreLoaded)
	screen, err := png.Decode(bytes.NewReader(v.Screenshot()))
	noError(v.t, err)
	golden.Picture(v.t, "../../deploy/manual/"+name+".png", screen, strings.Split(v.eval(traits), "\n"))
}
