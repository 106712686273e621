namespace Actors.Migrations.Tests.Steps;

public sealed class PermitTotalsStepTests
{
    private const string TotalColumns = "measure, group_id, day, bucket, amount";
    private const string RemovedColumns = "month, group_id, state, is_long, nationality, group_label, amount";

    private static readonly int s_march = new DateOnly(2026, 3, 1).DayNumber;

    [Fact]
    public void RemovedRecords_KeepEveryNumber_AndAreMarkedAsKnownByMonth()
    {
        using var database = new OldDatabase("3.0/620-permits-totals");
        database.Data.Insert(
            "permit_removed_count",
            RemovedColumns,
            [
                [s_march, "75", 3, true, "Mali", "Paris", 2],
                [s_march, "manual", 3, false, "", "", 74],
                [s_march, "sample-0123456789ab", 4, false, "", "North", 1],
            ]
        );
        database.Data.Insert(
            "permit_total",
            TotalColumns,
            [
                [1, "75", s_march, 0, 3],
                [5, "75", s_march, 1, 1],
                [6, "75", s_march, 45, 1],
                [6, "75", s_march, -1, 1],
                [8, "manual", s_march, 0, 5],
                [9, "", s_march + 4, 0, 6],
            ]
        );

        database.RunStep();

        Assert.Equal(
            [
                "permits.accepted 0 75 2",
                "permits.backlog 30 75/1 1",
                "permits.backlog 31 75/1 -1",
                "permits.by-month-only 0 75 6",
                "permits.by-month-only 0 manual 79",
                "permits.checked 4 manual 6",
                "permits.delay 0 75/45 1",
                "permits.issued 0 manual 74",
                "permits.removed 0 75/3/long/Mali 2",
                "permits.removed 0 manual/3/short/ 74",
                "permits.renewed 0 manual 5",
                "permits.submitted 0 75 3",
            ],
            ListTotals(database)
        );
        Assert.Equal(["permits.dossiers 60"], ListGaps(database));
        Assert.Equal("Paris", Assert.Single(database.Data.Query("SELECT name FROM total_name"))["name"]);
    }

    [Fact]
    public void WhatWasNeverCounted_IsAGap()
    {
        using var database = new OldDatabase("3.0/620-permits-totals");
        database.Data.Insert(
            "permit_removed_count",
            RemovedColumns,
            [
                [s_march, "75", 4, false, "", "Paris", 2],
            ]
        );
        database.Data.Insert(
            "permit_total",
            TotalColumns,
            [
                [12, "", s_march + 9, 0, 0],
            ]
        );

        database.RunStep();

        Assert.Contains("permits.decision-only 0 75 2", ListTotals(database), StringComparer.Ordinal);
        Assert.Equal(["permits 30", "permits.dossiers 30", "permits.renewals-and-checks 9"], ListGaps(database));
    }

    [Fact]
    public void Observations_BecomeTheirChanges()
    {
        using var database = new OldDatabase("3.0/620-permits-totals");
        database.Data.Insert(
            "permit_total",
            TotalColumns,
            [
                [10, "", s_march, 0, 0],
                [10, "75", s_march, 0, 4],
                [10, "75", s_march + 1, 0, 3],
                [10, "", s_march + 2, 0, -1],
            ]
        );

        database.RunStep();

        Assert.Equal(
            [
                "permits.open-alerts 0 * 1",
                "permits.open-alerts 0 75 4",
                "permits.open-alerts 1 75 -1",
                "permits.open-alerts 2 * -1",
            ],
            ListTotals(database)
        );
        Assert.Empty(ListGaps(database));
    }

    [Fact]
    public void KnownTimesOfRenewals_MoveIntoTheirPermit()
    {
        using var database = new OldDatabase("3.0/621-permits-renewal-times");
        database.Data.Insert(
            "permit_case",
            "key, version, saved_at, group_id, group_label, state, record",
            [
                ["manual_1", 1, 1, "manual", "", 3, "{}"u8.ToArray()],
            ]
        );
        database.Data.Insert(
            "permit_earlier_term",
            "key, starts, ends, renewed_at",
            [
                ["manual_1", 1, 2, null],
                ["manual_1", 3, 4, OldDatabase.Now],
            ]
        );

        database.RunStep();

        Assert.Equal(
            """{"renewedAt":["2027-01-08T12:00:00+00:00"]}""",
            database.Data.Scalar<string>("SELECT record FROM permit_case")
        );
    }

    private static IEnumerable<string> ListTotals(OldDatabase database) =>
        database
            .Data.Query("SELECT * FROM total ORDER BY measure, day, dimension")
            .Select(row => $"{row["measure"]} {row.Get<int>("day") - s_march} {row["dimension"]} {row["amount"]}");

    private static IEnumerable<string> ListGaps(OldDatabase database) =>
        database
            .Data.Query("SELECT * FROM data_gap ORDER BY subject")
            .Select(row => $"{row["subject"]} {row.Get<int>("last_day") - s_march}");
}
