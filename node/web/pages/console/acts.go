package console

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/command"
	"motcua/directory/holiday"
	"motcua/node/base/sorting"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// draftAct is something that can be added to a draft: its name, the fields of its form, and its command.
type draftAct struct{ name, fields, command string }

func draftActs(role directory.Role) []draftAct {
	const names = "name name_en? place? place_en?"
	switch role {
	case directory.Editor:
		return []draftAct{
			{"edit", "procedure", "catalogue export"},
			{"withdraw", "procedure", "catalogue withdraw"},
			{"attach", "procedure", attachCommand},
			{"branch", "office", branchCommand},
		}
	case directory.Registrar:
		return []draftAct{
			{"open", "code " + names + " level parent unit_code? phone? address?", "office open"},
			{"rename", "office " + names, "office rename"},
			{"move", "office parent", "office move"},
			{"close", "office successor successor2? successor3?", "office close | merge | split"},
			{"contact", "office phone? address? address_en?", "office contact"},
			{"cancel", "office decided", "office cancel"},
			{"postpone", "office decided later", "office postpone"},
			{"correct", "office decided", "office correct"},
			{"level_open", "code name name_en? rank", "office level add"},
			{"level_close", "level", "office level close"},
		}
	}
	return []draftAct{
		{"holiday", "day name name_en?", "calendar holiday"},
		{"workday", "day", "calendar holiday --remove"},
		{"swap", "day worked", "calendar swap"},
		{"unswap", "day worked", "calendar swap --remove"},
		{"year", "year final?", "calendar add-year"},
	}
}

func addToChange(d draftRequest) error {
	acts := draftActs(d.draft.Role)
	i := slices.IndexFunc(acts, func(a draftAct) bool { return a.name == d.R.PathValue("act") })
	if i < 0 || d.draft.Reform != nil {
		return site.ErrNotFound
	}
	a := acts[i]
	f := draftForm{Heading: d.Lang.T("centre.act." + a.name), names: a.fields, command: a.command}
	if d.draft.Calendar != nil {
		f.Sections = []ui.BoardSection{comingDays(d)}
		f.apply = func(v url.Values) (string, error) { return "", changeCalendar(d, a.name, v) }
		return d.ask(f)
	}
	t, err := tablesInForce(d.stewardRequest)
	if err != nil {
		return err
	}
	f.lists, f.apply = actChoices(d, t), func(v url.Values) (string, error) {
		if a.name == "branch" {
			return pickBranch(d, directory.OfficeCode(site.TypedCode(v, "office")), t)
		}
		if d.draft.Role == directory.Editor {
			return pickProcedure(d, a.name, site.Typed(v, "procedure"), t)
		}
		return "", changeOffices(d, a.name, v)
	}
	return d.ask(f)
}

func actChoices(d draftRequest, t editing.Tables) optionLists {
	var procedures, offices, levels []ui.Option
	for _, p := range t.Newest() {
		procedures = append(procedures,
			ui.Option{Value: p.Code, Label: fmt.Sprintf("%s %.120s", p.Code, d.Short(p))})
	}
	for _, c := range d.draft.Offices.Offices {
		if c.Opened != nil {
			t.Offices = append(t.Offices, *c.Opened)
		}
	}
	for _, c := range d.draft.Offices.Levels {
		if c.Kind == directory.ActOpen {
			t.Levels = append(t.Levels, c.Level)
		}
	}
	for _, o := range t.Offices {
		offices = append(offices, ui.Option{Value: string(o.Code), Label: editing.OfficeCell(o, t.On)})
	}
	for _, l := range t.Levels {
		levels = append(levels, ui.Option{Value: string(l.ID), Label: d.In(l.Name)})
	}
	sorting.SortFunc(procedures, func(a, b ui.Option) int { return cmp.Compare(a.Value, b.Value) })
	return optionLists{
		"procedure": procedures, "level": levels, "office": offices, "parent": offices,
		"successor": offices, "successor2": offices, "successor3": offices,
	}
}

func pickProcedure(d draftRequest, act, code string, t editing.Tables) (next string, _ error) {
	if act == "attach" {
		return attachPath(code), nil
	}
	if act == "edit" {
		if d.draft.Entry(code) == nil {
			p := publishedOn(t, code, t.On)
			d.draft.Put(editing.Entry{Procedure: p, Check: t.OpenMarks().Of(p)})
		}
		return "/procedures/" + code, nil
	}
	if !slices.ContainsFunc(t.Current(t.On), func(p directory.Procedure) bool { return p.Code == code }) {
		return "", d.fault("procedure", "centre.not_in_force")
	}
	d.draft.Remove(code)
	d.draft.Ended = append(d.draft.Ended, code)
	return "", nil
}

func changeOffices(d draftRequest, act string, v url.Values) error {
	all := &d.draft.Offices
	switch act {
	case "level_open":
		rank, err := strconv.ParseUint(site.Typed(v, "rank"), 10, 8)
		if err != nil || rank == 0 {
			return d.fault("rank", "centre.range", 1, 255)
		}
		l := directory.Level{ID: directory.LevelID(site.Typed(v, "code")), Name: typedPair(v, "name"), Rank: uint8(rank)}
		all.Levels = append(all.Levels, command.LevelChange{Kind: directory.ActOpen, Level: l})
	case "level_close":
		l := directory.Level{ID: directory.LevelID(site.Typed(v, "level"))}
		all.Levels = append(all.Levels, command.LevelChange{Kind: directory.ActClose, Level: l})
	default:
		c := typedOfficeChange(directory.ActKind(act), v)
		all.Offices = append(slices.DeleteFunc(all.Offices, func(o command.OfficeChange) bool {
			return o.Kind == c.Kind && o.Office == c.Office
		}), c)
		if c.Kind.Revises() {
			d.draft.Terms.From, all.To = checkedDate(v, "decided"), checkedDate(v, "later")
		} else if c.Kind == directory.ActContact && len(all.Offices) == 1 {
			d.draft.Terms.From = d.Date()
		}
	}
	all.On, all.Decision = d.draft.Terms.From, "…"
	return all.Validate()
}

func typedOfficeChange(kind directory.ActKind, v url.Values) command.OfficeChange {
	code := func(name string) directory.OfficeCode { return directory.OfficeCode(site.TypedCode(v, name)) }
	c := command.OfficeChange{
		Kind: kind, Office: code("office"), Name: typedPair(v, "name"), Place: typedPair(v, "place"),
		Parent: code("parent"), Phone: site.Typed(v, "phone"), Address: typedPair(v, "address"),
	}
	for _, name := range []string{"successor", "successor2", "successor3"} {
		if o := code(name); o != "" && !slices.Contains(c.Others, o) {
			c.Others = append(c.Others, o)
		}
	}
	if kind != directory.ActOpen {
		return c
	}
	return command.OfficeChange{Kind: kind, Office: code("code"), Opened: &directory.Office{
		Code: code("code"), Unit: site.TypedCode(v, "unit_code"), Level: directory.LevelID(site.Typed(v, "level")),
		Parent: c.Parent, Names: []directory.Named{{Text: c.Name}}, Place: c.Place, Address: c.Address, Phone: c.Phone,
	}}
}

func changeCalendar(d draftRequest, act string, v url.Values) (err error) {
	cal, day, worked := d.draft.Calendar, checkedDate(v, "day"), checkedDate(v, "worked")
	if act == "year" {
		return setYear(d, v)
	}
	*cal = holiday.Complete(*cal, day.Time().Year(), cmp.Or(worked, day).Time().Year())
	switch act {
	case "swap":
		err = console.Swap(cal, day, worked, "")
	case "unswap":
		err = console.RemoveSwap(cal, day, worked, "")
	default:
		err = console.SetDayOff(cal, directory.DayOff{Date: day, Name: typedPair(v, "name")}, act == "workday", "")
	}
	if *cal = holiday.Complete(*cal); err != nil || cal.Check() != nil {
		return d.fault("day", "centre.act."+act+"_fault")
	}
	return nil
}

func setYear(d draftRequest, v url.Values) error {
	const ahead = 10
	cal, now := d.draft.Calendar, d.Date().Time().Year()
	year, _ := strconv.Atoi(site.Typed(v, "year"))
	*cal = holiday.Complete(*cal, year)
	i := slices.IndexFunc(cal.Years, func(y directory.CalendarYear) bool { return int(y.Year) == year })
	if i < 0 || year < now || year > now+ahead {
		return d.fault("year", "centre.range", now, now+ahead)
	}
	cal.Years[i].Final = v.Has("final")
	return cal.Check()
}

// comingDays are the days off of the draft within a year.
func comingDays(d draftRequest) (out ui.BoardSection) {
	var days strings.Builder
	for _, y := range d.draft.Calendar.Years {
		for _, off := range y.Off {
			if off.Date >= d.Date() && off.Date <= d.Date().AddDays(366) {
				days.WriteString(" · " + d.Lang.Day(off.Date))
			}
		}
	}
	return ui.BoardSection{Notes: []string{d.Lang.T("centre.coming") + days.String()}}
}
