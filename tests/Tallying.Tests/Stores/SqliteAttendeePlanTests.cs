namespace Actors.Tallying.Tests.Stores;

/// <summary>Checks that queries over all attendees read an index alone, without a table lookup for each row.</summary>
public sealed class SqliteAttendeePlanTests : StorageConformance<SqliteHarness>
{
    private Tables Tables => Storage.GetService<Tables>();

    [Theory]
    [InlineData("name")]
    [InlineData("status")]
    [InlineData("firstEntry")]
    [InlineData("type")]
    [InlineData(AttendanceStore.SurnameSort)]
    public async Task List_Sorted_FindsThePageInACoveringIndex(string sort)
    {
        var filter = CreateFilter(AttendeeStatuses.All);
        var query = new ListQuery(Sort: sort, Descending: true);

        await AssertIsCoveredAsync(
            Lists.BuildSelect(AttendanceStore.CreateListSql(filter, query), query, filter.Where),
            filter
        );
    }

    [Theory]
    [InlineData(AttendeeStatuses.Came)]
    [InlineData(AttendeeStatuses.Left)]
    public async Task Export_OfAttendeesWhoCame_ReadsACoveringIndex(string status)
    {
        var filter = CreateFilter(status);

        await AssertIsCoveredAsync(AttendeeSnapshot.CreateLinesSql(filter), filter);
    }

    [Theory]
    [InlineData(PassFilters.Expiring)]
    [InlineData(PassFilters.Expired)]
    public async Task Count_OfPasses_ReadsACoveringIndex(string pass)
    {
        var rules = EntryRules.CreateDefault("UTC") with { Types = [new("season") { IsPass = true }] };
        var passes = new AttendeeFilter(rules, Storage.Clock.GetUtcNow()) { Pass = pass };
        var filter = new AttendeeFilterSql(Tables, "expo", passes);

        await AssertIsCoveredAsync($"SELECT count(*) FROM tally_attendee a WHERE {filter.Where}", filter);
    }

    [Fact]
    public async Task List_OfOneDayOfASeries_ReadsNoIndexOfTheWholeEvent()
    {
        var scans = new SampleScans(Storage);
        var rules = scans.Rules with { Event = scans.Rules.Event with { HasSessions = true } };
        var filter = await AttendeeFilterSql.CreateAsync(
            Tables,
            "expo",
            new(rules, scans.Time, Day: new DateOnly(2027, 1, 6)),
            Cancellation
        );
        var query = new ListQuery(Sort: AttendanceStore.SurnameSort);
        var sql = Lists.BuildSelect(AttendanceStore.CreateListSql(filter, query), query, filter.Where);

        var plan = await Tables.ListAsync<SqlitePlanRow>($"EXPLAIN QUERY PLAN {sql}", filter.Parameters, Cancellation);

        Assert.All(plan, step => Assert.DoesNotMatch(@"^SCAN a\b|\(campaign=\?\)", step.Detail));
    }

    [Fact]
    public async Task Roll_OfASeries_DoesNotReadPastSessions()
    {
        var rules = EntryRules.CreateDefault("UTC");
        rules = rules with { Event = rules.Event with { HasSessions = true } };
        var roll = new RollSql(Tables, "expo", new(rules, rules.Zones[0], Storage.Clock.GetUtcNow(), Sessions: []));

        var plan = await Tables.ListAsync<SqlitePlanRow>(
            $"EXPLAIN QUERY PLAN SELECT a.name FROM tally_attendee a WHERE {roll.Where} ORDER BY a.surname_key",
            roll.Attendees.Parameters,
            Cancellation
        );

        var steps = string.Join('\n', plan.Select(step => step.Detail));
        Assert.Matches(@"SEARCH a .+\(certificate=\?\)", steps);
        Assert.Contains("signed_until>?", steps, StringComparison.Ordinal);
        Assert.Contains("time>?", steps, StringComparison.Ordinal);
    }

    private AttendeeFilterSql CreateFilter(string status)
    {
        var scans = new SampleScans(Storage);
        return new(Tables, "expo", new AttendeeFilter(scans.Rules, scans.Time) { Status = status });
    }

    private async Task AssertIsCoveredAsync(string sql, AttendeeFilterSql filter)
    {
        var plan = await Tables.ListAsync<SqlitePlanRow>($"EXPLAIN QUERY PLAN {sql}", filter.Parameters, Cancellation);
        Assert.Contains(plan, step =>
            step.Detail.StartsWith("SEARCH a USING COVERING INDEX tally_attendee_", StringComparison.Ordinal)
        );
    }
}
