package counter

import (
	"cmp"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/site"
)

// The controls by which a person's code confirms that other offices are asked.
const (
	sendControl = "elsewhere-send"
	codeControl = "elsewhere-code"
)

// confirmElsewhere tells whether the person's code or a second officer has confirmed that other offices are asked.
// A typed number and two ticks are only the officer's word.
func confirmElsewhere(f *visitForm) bool {
	ctx, service := f.Call.R.Context(), f.behalf.Service
	action := dualcontrol.Action{Kind: dualcontrol.ReusePapers, Name: f.subject.Name, Identity: f.subject.Identity}
	request, err := service.Ask(ctx, f.actor, action)
	if err != nil {
		f.Err = cmp.Or(f.Err, err)
		return false
	}

	if code := site.Typed(f.Values, codeControl); code != "" {
		f.Fault(service.TakeCode(request, code) != nil, codeControl, "reuse.wrong_code")
	} else if f.Values.Get(sendControl) != "" {
		f.Fault(service.SendCode(ctx, request) != nil, "elsewhere", "reuse.code_not_sent")
	}
	f.Forget(sendControl, codeControl)

	confirmed, err := service.Allows(ctx, request.ID)
	f.Err = cmp.Or(f.Err, err)
	if !confirmed {
		request, _ = service.Ask(ctx, f.actor, action) // it exists, and may have a code by now
		f.elsewhere.waiting = &request
	}
	return confirmed
}

// askConfirmation offers the ways to confirm it. Meanwhile the dossier can be stored with what was brought.
func askConfirmation(f *visitForm, request dualcontrol.Request) {
	seconds, err := f.behalf.Service.Seconds(request)
	f.Err = cmp.Or(f.Err, err)
	if len(seconds) > 0 {
		f.Tell(i18n.Wait, "reuse.needs_second", strings.Join(seconds[:min(len(seconds), dualcontrol.MaxNamed)], ", "))
	} else if len(request.CodeWays()) == 0 {
		f.Tell(i18n.Wait, "reuse.needs_paper")
	}

	if request.CodeSent() {
		f.Line(codeControl, "behalf.code_label")
	} else if len(request.CodeWays()) > 0 {
		f.Tick(sendControl, "reuse.send_code")
	}
}
