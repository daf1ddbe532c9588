//go:build e2e

package chromium

import (
	"context"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/webauthn"
	"github.com/chromedp/chromedp"
)

// Resize sets the window's size in CSS pixels.
func (b *Tab) Resize(width, height int64) {
	b.T.Helper()
	b.step("resize", func(ctx context.Context) error { return chromedp.Do(ctx, chromedp.EmulateViewport(width, height)) })
}

// ResizeAsPhone is Resize for a touch screen, on which pages are laid out as on a phone.
func (b *Tab) ResizeAsPhone(width, height int64) {
	b.T.Helper()
	b.step("resize", func(ctx context.Context) error {
		return chromedp.Do(ctx, chromedp.EmulateViewport(width, height, chromedp.EmulateMobile, chromedp.EmulateTouch))
	})
}

// SetScripts switches the pages' scripts on or off.
func (b *Tab) SetScripts(on bool) {
	b.T.Helper()
	call(b, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: !on})
	b.scriptsOff = !on
}

// ShowAsPrinted lays pages out with their style for printing.
func (b *Tab) ShowAsPrinted() {
	b.T.Helper()
	call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
}

// ThrottleNetwork delays each request, and limits both directions to some bytes a second.
func (b *Tab) ThrottleNetwork(latency time.Duration, bytesPerSecond float64) {
	b.T.Helper()
	call(b, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
		MatchedNetworkConditions: []*network.Conditions{{
			Latency:            float64(latency.Milliseconds()),
			DownloadThroughput: bytesPerSecond,
			UploadThroughput:   bytesPerSecond,
		}},
	})
}

// PlugInKey gives the tab a security key that is touched whenever a page asks. With passkeys, the key also keeps
// accounts and verifies its owner.
func (b *Tab) PlugInKey(passkeys bool) {
	b.T.Helper()
	call(b, webauthn.Enable, webauthn.EnableParams{})
	call(b, webauthn.AddVirtualAuthenticator, webauthn.AddVirtualAuthenticatorParams{
		Options: &webauthn.VirtualAuthenticatorOptions{
			Protocol:                    webauthn.AuthenticatorProtocolCtap2,
			Transport:                   webauthn.AuthenticatorTransportUsb,
			AutomaticPresenceSimulation: true,
			HasResidentKey:              passkeys,
			HasUserVerification:         passkeys,
			IsUserVerified:              passkeys,
		},
	})
}
