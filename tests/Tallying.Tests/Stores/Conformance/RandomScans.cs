using System.Diagnostics.CodeAnalysis;

namespace Actors.Tallying.Tests.Stores;

/// <summary>Generates answered scans and undos of one certificate, in two zones and under changing policies.</summary>
[SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
internal sealed class RandomScans(int seed)
{
    /// <summary>The highest number of entries that any generated terms allow.</summary>
    public const int HighestLimit = 3;

    private static readonly Guid[] s_readers = [Guid.NewGuid(), Guid.NewGuid()];

    private readonly Random _random = new(seed);

    public static string[] ZoneIds { get; } = [Zone.MainId, "vip"];

    /// <summary>Returns events of the eight hours after <paramref name="start"/>, in random order.</summary>
    public Scan[] Create(DateTimeOffset start, int count)
    {
        var scans = Enumerable.Range(0, count * 3 / 4).Select(_ => CreateScan(start)).ToList();
        var undos = Enumerable.Range(0, count / 4).Select(_ => CreateUndo(start, scans[_random.Next(scans.Count)]));
        Scan[] events = [.. scans, .. undos];
        _random.Shuffle(events);
        return events;
    }

    private Scan CreateScan(DateTimeOffset start)
    {
        var scan = CreateEvent(start, s_readers[_random.Next(2)]) with { Zone = ZoneIds[_random.Next(4) / 3] };
        if (_random.Next(3) == 0)
        {
            var answer = _random.Next(4) == 0 ? ScanAnswer.Absent : ScanAnswer.Left;
            return scan with { Type = TallyEventType.Exit, Answer = answer };
        }

        var policies = Enum.GetValues<EntryPolicy>();
        var dayEnd = scan.Time.AddHours(_random.Next(1, 30));
        var terms = new EntryTerms(
            policies[_random.Next(policies.Length)],
            _random.Next(1, HighestLimit + 1),
            dayEnd,
            _random.Next(2) == 0 ? dayEnd : null,
            Objection: null
        );
        return scan with { Answer = _random.Next(6) == 0 ? ScanAnswer.Duplicate : ScanAnswer.Admitted, Terms = terms };
    }

    /// <summary>Creates an undo by staff or by either reader, so some undos have no effect.</summary>
    private Scan CreateUndo(DateTimeOffset start, Scan target)
    {
        var sender = _random.Next(3) == 0 ? Guid.Empty : s_readers[_random.Next(2)];
        return CreateEvent(start, sender) with { Type = TallyEventType.Undo, RelatedEventId = target.EventId };
    }

    /// <summary>Many events share their time, so the database must order their IDs as .NET does.</summary>
    private Scan CreateEvent(DateTimeOffset start, Guid reader)
    {
        var id = new byte[16];
        _random.NextBytes(id);
        var time = start.AddHours(_random.Next(8));
        return new Scan(new Guid(id), reader, "Gate", "expo", time, ReaderTime: time, ReceivedAt: time);
    }
}
