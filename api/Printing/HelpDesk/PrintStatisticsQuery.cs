namespace Actors.Api.Printing;

/// <summary>The period and the grouping of print statistics.</summary>
public sealed class PrintStatisticsQuery
{
    /// <summary>One of day (the default), member, terminal or group.</summary>
    public string? By { get; set; }

    /// <summary>The first day, as yyyy-MM-dd. The default is the first day of this month.</summary>
    public string? From { get; set; }

    /// <summary>The last day, as yyyy-MM-dd. It is included. The default is today.</summary>
    public string? To { get; set; }
}
