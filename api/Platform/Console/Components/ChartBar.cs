namespace Actors.Api.StaffConsole.Components;

/// <summary>One bar of a chart.</summary>
/// <param name="Name">Its label on the axis.</param>
/// <param name="Parts">Its values from the bottom up, one for each of the chart's tones. Empty if it is unknown.</param>
/// <param name="Value">What the bar stands for, as it is written above it.</param>
public sealed record ChartBar(string Name, IReadOnlyList<double> Parts, string Value)
{
    public double Height => Parts.Sum();

    /// <summary>The height of a grey bar beside this one, such as that of the year before. Null for none.</summary>
    public double? Compared { get; init; }

    /// <summary>The tooltip, or null for the name and the value.</summary>
    public string? Details { get; init; }

    /// <summary>Whether the bar is still growing, or lacks data.</summary>
    public bool IsIncomplete { get; init; }
}
