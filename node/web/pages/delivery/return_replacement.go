package delivery

import (
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction/replacement"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A replacement waits at the return desk, though its dossier has ended.

// replacementTag says that a replacement waits: for its signature, or else to be collected.
func replacementTag(c *site.Request, s status.Summary) ui.Tag {
	if s.Unsigned {
		return present.StatusTag(c, s)
	}
	return site.Tag(c.Lang, "replacement.waits", i18n.Good)
}

// withReplacements marks the dossiers whose replacement waits. Without a search it adds all of them.
func (h *returnPages) withReplacements(
	c *site.Request, a directory.Account, s sought, found []entry,
) ([]entry, error) {
	all, err := h.replacements.ToHandOver(a)
	for _, l := range all {
		e := ownEntry(c, h.lists.Line(l.Row))
		e.stage, e.Tag = ready, replacementTag(c, ledger.RowSummary(&l.Row))
		e.since, e.Since = l.Waits, c.Lang.Date(env.Millis(l.Waits))
		if i := slices.IndexFunc(found, func(other entry) bool { return other.chain == e.chain }); i >= 0 {
			found[i] = e
		} else if s.words == "" {
			found = append(found, e)
		}
	}
	return found, err
}

// askReplacement adds the form that hands over a replacement, if one waits.
func (r *returning) askReplacement(out *Handover, v query.Dossier) error {
	if v.Summary().Phase != status.Returned {
		return nil
	}
	replaced, err := r.replacements.Status(v.Chain)
	if err != nil || replaced.Waits == 0 {
		return err
	}
	out.arrange(handingFields(r.Lang, r.filledIn(dossier.AtDesk)), r.page.Problems)
	out.Action = r.actionFor(v, "replacement")
	out.Hidden = append(out.Hidden, ui.Row{Label: "seen", Value: strconv.FormatUint(replaced.State.Length, 10)})
	out.Tag = replacementTag(r.Request, v.Summary())
	out.Button = r.Lang.T("replacement.hand_over")
	out.Files = resultFiles(r.Request, v)
	out.Rows = append(out.Rows, entitledRow(r.Lang, r.entitled))
	out.Warnings = append(out.Warnings, r.Lang.T("replacement.old_is_void"))
	return nil
}

func (h *returnPages) handOverReplacement(c *site.Request, a directory.Account) error {
	return h.handOverEnded(c, a, func(r *returning, chain digest.Digest, who dossier.Collector) error {
		in := replacement.Handing{Collector: who, PostItem: site.TypedCode(r.typed, "item")}
		in.Seen, _ = strconv.ParseUint(r.typed.Get("seen"), 10, 64)
		return h.replacements.HandOver(desk.Showing(c, a, r.typed), a, chain, in, c.Token(a, r.typed))
	})
}
