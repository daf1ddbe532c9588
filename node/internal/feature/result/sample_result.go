package result

import (
	"net/url"

	"motcua/node/internal/feature/desk"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
)

// sampleSigning is the page on which a result is signed.
func sampleSigning(s *sampler.Sampler, decide desk.Do) {
	decide.Fields = append(ui.DecideFields(s.Lang, "approved", ""),
		SignFields(s.Lang, url.Values{"role": {"CHỦ TỊCH"}})...)
	decide.Preview, decide.Problems = true, []ui.Problem{{Field: "pin", Text: s.Lang.T("signer.wrong_pin")}}
	decide.Fields = ui.Beside(decide.Fields, decide.Problems)
	s.AddDesk("act-sign", decide)
}
