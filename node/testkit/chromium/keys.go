//go:build e2e

package chromium

import (
	"context"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// These keys have no character. They may stand in the text for Press, as "\n", "\t" and "\b" may.
const (
	ArrowDown  = kb.ArrowDown
	ArrowLeft  = kb.ArrowLeft
	ArrowRight = kb.ArrowRight
	Escape     = kb.Escape
	F2         = kb.F2
)

// Press presses a key for each character, wherever the focus is. If an Enter starts a navigation, later steps see the
// next page.
func (b *Tab) Press(keys string) {
	b.T.Helper()
	b.press(keys, 0)
}

// PressShift presses a key with Shift.
func (b *Tab) PressShift(key string) {
	b.T.Helper()
	b.press(key, kb.ModifierShift)
}

// PressAlt presses a key with Alt, as for an access key.
func (b *Tab) PressAlt(key string) {
	b.T.Helper()
	b.press(key, kb.ModifierAlt)
}

// keyRuns are longer texts, and single keys.
var keyRuns = regexp.MustCompile(`\PC{8,}|(?s:.)`)

// Type is Press, except that a longer text goes into the focused field at once. That spares the processor.
func (b *Tab) Type(text string) {
	b.T.Helper()
	for _, run := range keyRuns.FindAllString(text, -1) {
		if utf8.RuneCountInString(run) == 1 {
			b.Press(run)
		} else {
			call(b, input.InsertText, input.InsertTextParams{Text: run})
		}
	}
}

func (b *Tab) press(keys string, modifier kb.Modifier) {
	b.T.Helper()
	b.step("press keys", func(ctx context.Context) error {
		for _, key := range keys {
			if err := pressKey(ctx, key, modifier); err != nil {
				return err
			}
		}
		if strings.ContainsAny(keys, "\r\n") {
			return b.afterInput(ctx)
		}
		return nil
	})
}

// pressKey sends a key and its character as one event, as a keyboard does. chromedp sends the character on its own,
// even if the page has taken the key. On a busy machine that of Enter then arrives after the page's answer.
func pressKey(ctx context.Context, key rune, modifier kb.Modifier) error {
	events := kb.Encode(key)
	down, up := events[0], events[len(events)-1]
	if hasCharacter := len(events) == 3; hasCharacter {
		down.Text, down.UnmodifiedText = events[1].Text, events[1].UnmodifiedText
	}

	for _, event := range []*input.DispatchKeyEventParams{down, up} {
		event.Modifiers |= int64(modifier)
		if _, err := chromedp.Call(ctx, input.DispatchKeyEvent, *event); err != nil {
			return err
		}
	}
	return nil
}
