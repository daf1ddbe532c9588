package console

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
)

// recentDays is for how long an editor's pages still load a version that was replaced.
const recentDays = 90

// Tables reads all that was ever published, and which offices have a node.
func Tables(ctx context.Context, t admin.Tool, on directory.Date) (catalogue.Tables, []directory.OfficeCode, error) {
	return readTables(ctx, t, "/catalogue", on)
}

// RecentTables is [Tables] without what was replaced months ago, so that its cost does not grow with the years. It
// does not serve for a file, which may have been exported from any version.
func RecentTables(
	ctx context.Context, t admin.Tool, on directory.Date,
) (catalogue.Tables, []directory.OfficeCode, error) {
	return readTables(ctx, t, "/catalogue?since="+string(on.AddDays(-recentDays)), on)
}

// tablesFor reads the tables with the versions that some entries were made from.
func tablesFor(
	ctx context.Context, tool admin.Tool, on directory.Date, entries []catalogue.Entry,
) (catalogue.Tables, []directory.OfficeCode, error) {
	t, nodes, err := RecentTables(ctx, tool, on)
	if err != nil {
		return t, nodes, err
	}

	versions := map[string][]uint32{}
	for i := range t.Procedures {
		p := &t.Procedures[i]
		versions[p.Code] = append(versions[p.Code], p.Version)
	}
	for i := range entries {
		known, base := versions[entries[i].Code], entries[i].Version
		if len(known) > 0 && base > 0 && !slices.Contains(known, base) {
			return Tables(ctx, tool, on)
		}
	}
	return t, nodes, nil
}

func readTables(
	ctx context.Context, t admin.Tool, path string, on directory.Date,
) (catalogue.Tables, []directory.OfficeCode, error) {
	var c admin.Catalogue
	err := t.Get(ctx, path, &c)
	return catalogue.Tables{
		Levels: c.Levels, Offices: c.Offices, Fields: c.Fields, Procedures: c.Procedures, Withdrawn: c.Withdrawn,
		Annexes: c.Annexes, Open: c.Open, Calendar: c.Calendar, On: on, VersionFloor: c.VersionFloor,
	}, c.Nodes, err
}
