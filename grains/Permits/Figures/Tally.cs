using System.Runtime.InteropServices;

namespace Actors.Permits;

/// <summary>The counts from which the <see cref="Figures"/> of one period are derived.</summary>
internal sealed class Tally
{
    private readonly Dictionary<(Measure Measure, int Bucket), long> _amounts = [];

    /// <summary>Whether dossiers of the period were removed, and left only their decisions.</summary>
    public bool LacksRemovedDossiers { get; set; }

    public IEnumerable<(Measure Measure, int Bucket, long Amount)> Entries =>
        _amounts.Select(entry => (entry.Key.Measure, entry.Key.Bucket, entry.Value));

    public void Add(Measure measure, int bucket = 0, long amount = 1) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_amounts, (measure, bucket), out _) += amount;

    public long Get(Measure measure, int bucket = 0) => _amounts.GetValueOrDefault((measure, bucket));

    /// <summary>Returns the median delay in days, as a spreadsheet computes it, or null if no delay is known.</summary>
    public double? GetMedianDelay()
    {
        var count = ListDelays().Sum(delay => delay.Amount);
        var middle = (FindDelay(rank: (count + 1) / 2) + FindDelay(rank: (count / 2) + 1)) / 2.0;
        return middle is { } tenths ? Math.Round(tenths, MidpointRounding.AwayFromZero) / 10 : null;
    }

    /// <summary>Returns the days within which this share of the dossiers was decided, or null if no delay is known.</summary>
    public double? GetDelayOf(int percent) =>
        FindDelay(rank: ((ListDelays().Sum(delay => delay.Amount) * percent) + 99) / 100) / 10.0;

    private IEnumerable<(int Tenths, long Amount)> ListDelays() =>
        Entries
            .Where(entry => entry is { Measure: Measure.Delay, Bucket: not FigureRules.NoDelay })
            .Select(entry => (entry.Bucket, entry.Amount));

    /// <summary>Returns a delay in tenths of a day. The shortest has rank 1.</summary>
    private int? FindDelay(long rank)
    {
        foreach (var (tenths, amount) in ListDelays().Order())
        {
            rank -= amount;
            if (rank <= 0)
            {
                return tenths;
            }
        }

        return null;
    }
}
