using Actors.Migrations.FirstFormat;

namespace Actors.Migrations.Tests.FirstFormat;

/// <summary>The logs that a crash, concurrent readers or retention left, which the fixture does not have.</summary>
public sealed class LogConverterTests
{
    private const long Head = 2_000_000_000_000_000;

    private static readonly DateTimeOffset s_opening = new(2026, 11, 23, 9, 0, 0, TimeSpan.Zero);
    private static readonly Guid s_reader = Guid.NewGuid();

    private CertificateTerms _terms = new("fair", Revoked: false, Start: null, End: null);

    [Fact]
    public void Convert_DuplicateLoggedBeforeTheFirst_NamesThatFirstAndKeepsPositions()
    {
        var duplicate = Scan(minute: 2, Outcome.Duplicate, position: 10);
        var first = Scan(minute: 1, Outcome.First, position: 11);
        var exit = Scan(minute: 3, Outcome.Left, position: 12, ScanType.Exit);
        var again = Scan(minute: 4, Outcome.First, position: 13);
        var stored = Inside(again) with { Closed = [new(first.Id, first.Entry, exit.Id, exit.Time)] };

        var rows = Convert(stored, duplicate, first, exit, again);

        Assert.Equal([10, 11, 12, 13], rows.Select(row => row.Scan.Position));
        Assert.Equal([first.Entry, first.Entry, first.Entry, again.Entry], rows.Select(row => row.Decision.First));
        Assert.Same(stored, rows[^1].Decision.Visit);
    }

    [Fact]
    public void Convert_UndecidedScanThatTheStateAlreadyHas_IsTheFirst()
    {
        var pending = Scan(minute: 1, Outcome.Unconfirmed, position: null);

        var (scan, decision) = Assert.Single(Convert(Inside(pending), pending));

        Assert.Equal(Head + 1, scan.Position);
        Assert.Equal(Outcome.First, decision.Outcome);
    }

    [Fact]
    public void Convert_UndecidedScans_AreDecidedInTheOrderOfTheirTimes()
    {
        var first = Scan(minute: 5, Outcome.First, position: 10);
        var exit = Scan(minute: 6, Outcome.Unconfirmed, position: null, ScanType.Exit);
        var earlier = Scan(minute: 1, Outcome.Unconfirmed, position: null);

        var rows = Convert(Inside(first), first, exit, earlier);

        Assert.Equal([Outcome.First, Outcome.Duplicate, Outcome.Left], rows.Select(row => row.Decision.Outcome));
        Assert.Equal(first.Entry, rows[1].Decision.Displaced);
        Assert.Equal(earlier.Entry, Assert.Single(rows[2].Decision.Visit!.Closed).First);
    }

    [Fact]
    public void Convert_UndecidedScanOfRevokedCertificate_IsRefused()
    {
        _terms = _terms with { Revoked = true };

        var (_, decision) = Assert.Single(Convert(Visit.Empty, Scan(minute: 1, Outcome.Unconfirmed, position: null)));

        Assert.Equal(Outcome.Revoked, decision.Outcome);
        Assert.Null(decision.Visit!.First);
    }

    [Fact]
    public void Convert_UndecidedUndoOfAnotherReadersScan_ChangesNothing()
    {
        var first = Scan(minute: 1, Outcome.First, position: 10);
        var own = Scan(minute: 2, Outcome.Unconfirmed, position: null, ScanType.Undo) with { Related = first.Id };
        var foreign = own with { Entry = own.Entry with { ReaderId = Guid.NewGuid() } };

        var (scan, decision) = Convert(Inside(first), first, foreign)[^1];

        Assert.Null(scan.Related);
        Assert.Equal(first.Entry, decision.Visit!.First);
        Assert.Equal(Outcome.Undone, Convert(Inside(first), first, own)[^1].Decision.Outcome);
    }

    [Fact]
    public void Convert_RetentionDeletedTheFirst_DuplicateStillNamesIt()
    {
        var deleted = Scan(minute: 1, Outcome.First, position: 10);

        var (_, decision) = Assert.Single(Convert(Inside(deleted), Scan(minute: 2, Outcome.Duplicate, position: 11)));

        Assert.Equal(deleted.Entry, decision.First);
    }

    [Fact]
    public void Convert_RetentionDeletedAllRows_RestoresTheEntryThatKeepsTheTicketUsed()
    {
        var deleted = Scan(minute: 1, Outcome.First, position: 10);

        var (scan, decision) = Assert.Single(Convert(Inside(deleted)));

        Assert.Equal(deleted.Entry, scan.Entry);
        Assert.Equal(deleted.Time.ToUnixTimeSeconds() * 1_000_000, scan.Position);
        Assert.Equal(deleted.Entry, decision.Visit!.First);
    }

    private static Visit Inside(OldScan first) => Visit.Empty with { OpenedBy = first.Id, First = first.Entry };

    private static OldScan Scan(int minute, Outcome outcome, long? position, ScanType type = ScanType.Seen)
    {
        var time = s_opening.AddMinutes(minute);
        return new("fair", position, type, outcome, new(Guid.NewGuid(), s_reader, "North", time), time, time);
    }

    private List<(OldScan Scan, Decision Decision)> Convert(Visit stored, params List<OldScan> log) =>
        new LogConverter(Head, _ => _terms).Convert(Guid.NewGuid(), log, stored);
}
