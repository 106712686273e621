using System.Runtime.InteropServices;

namespace Actors.Permits;

/// <summary>The counts from which the <see cref="Figures"/> of one period are derived.</summary>
internal sealed class Tally
{
    private readonly Dictionary<(Measure Measure, int Bucket), long> _amounts = [];

    /// <summary>Whether version 2.2 removed dossiers of the period, and kept only their decisions.</summary>
    public bool LacksRemovedDossiers { get; set; }

    public IEnumerable<(Measure Measure, int Bucket, long Amount)> Entries =>
        _amounts.Select(entry => (entry.Key.Measure, entry.Key.Bucket, entry.Value));

    public void Add(Measure measure, int bucket = 0, long amount = 1) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_amounts, (measure, bucket), out _) += amount;

    public long Get(Measure measure, int bucket = 0) => _amounts.GetValueOrDefault((measure, bucket));

    /// <summary>Returns a nearest-rank percentile of the delays in days, or null if none is known.</summary>
    public double? GetDelay(int percent)
    {
        var delays = Entries
            .Where(entry => entry is { Measure: Measure.Delay, Bucket: not FigureRules.NoDelay })
            .OrderBy(entry => entry.Bucket)
            .ToList();
        var rank = ((delays.Sum(entry => entry.Amount) * percent) + 99) / 100;
        foreach (var (_, tenths, amount) in delays)
        {
            rank -= amount;
            if (rank <= 0)
            {
                return tenths / 10.0;
            }
        }

        return null;
    }
}
