namespace Actors.Permits;

/// <summary>A line of <see cref="Figures"/>, as the overview, the emails and the workbooks present it.</summary>
/// <param name="GetValue">Returns null if the value is unknown.</param>
public sealed record Metric(LocalizableText Label, Func<Figures, double?> GetValue)
{
    public static Metric Submitted { get; } =
        new(TranslatableIn("permit figures", "Submitted"), figures => figures.Submitted)
        {
            IsIncomplete = LacksRemoved,
        };

    public static Metric Decided { get; } =
        new(TranslatableIn("permit figures", "Decisions"), figures => figures.Decided);

    public static Metric Accepted { get; } =
        new(TranslatableIn("permit figures", "Accepted"), figures => figures.Accepted);

    public static Metric Refused { get; } =
        new(TranslatableIn("permit figures", "Refused"), figures => figures.Refused);

    public static Metric Dismissed { get; } =
        new(TranslatableIn("permit figures", "Dismissed"), figures => figures.Dismissed);

    public static Metric Backlog { get; } =
        new(TranslatableIn("permit figures", "Backlog"), figures => figures.Backlog)
        {
            IsLowerBetter = true,
            IsIncomplete = LacksRemoved,
        };

    public static Metric Median { get; } =
        new(TranslatableIn("permit figures", "Median delay"), figures => figures.MedianDays)
        {
            ShortLabel = TranslatableIn("permit figures", "Median"),
            IsDays = true,
            IsLowerBetter = true,
            IsIncomplete = LacksRemoved,
        };

    public static Metric Ninetieth { get; } =
        new(TranslatableIn("permit figures", "90% decided within"), figures => figures.NinetiethDays)
        {
            ShortLabel = TranslatableIn("permit figures", "{number}%", 90),
            IsDays = true,
            IsLowerBetter = true,
            IsIncomplete = LacksRemoved,
        };

    public static Metric OpenAlerts { get; } =
        new(Translatable("Open alerts"), figures => figures.OpenAlerts)
        {
            ShortLabel = Translatable("Alerts"),
            IsLowerBetter = true,
        };

    public static Metric Issued { get; } =
        new(TranslatableIn("permit figures", "Permits issued"), figures => figures.Issued);

    public static Metric Renewed { get; } =
        new(TranslatableIn("permit figures", "Renewals"), figures => figures.Renewed)
        {
            IsIncomplete = figures => figures.HasUncountedDays,
        };

    public static Metric Expiring { get; } =
        new(TranslatableIn("permit figures", "Expiring within {days} days", PermitRegister.ExpiringDays), figures =>
            figures.Expiring
        );

    public static Metric Checked { get; } =
        new(TranslatableIn("permit figures", "Checks"), figures => figures.Checked)
        {
            IsIncomplete = figures => figures.HasUncountedDays,
        };

    /// <summary>The main figures about dossiers.</summary>
    public static ImmutableArray<Metric> OfDossiers { get; } =
    [Submitted, Decided, Backlog, Median, Ninetieth, OpenAlerts];

    public static ImmutableArray<Metric> DecisionsByKind { get; } = [Accepted, Refused, Dismissed];

    /// <summary>One for each of <see cref="AgeBand.All"/>.</summary>
    public static ImmutableArray<Metric> BacklogByAge { get; } =
    [
        .. AgeBand.All.Select(
            (band, index) => Backlog with { Label = band.Label, GetValue = figures => figures.BacklogByAge[index] }
        ),
    ];

    /// <summary>The figures about the permits that staff enter or import.</summary>
    public static ImmutableArray<Metric> OfRegister { get; } = [Issued, Renewed, Expiring, Checked];

    /// <summary>The label for a narrow column.</summary>
    public LocalizableText ShortLabel
    {
        get => field ?? Label;
        init;
    }

    public bool IsDays { get; init; }

    /// <summary>Whether a fall is good news. A change of any other figure is neither good nor bad.</summary>
    public bool IsLowerBetter { get; init; }

    public Func<Figures, bool> IsIncomplete { get; init; } = _ => false;

    /// <summary>Formats the value: a dash if it is unknown, and with an asterisk if it is incomplete.</summary>
    public string Format(Figures figures, Language language)
    {
        var text = GetValue(figures) switch
        {
            null => "–",
            { } days when IsDays => language
                .L("{days} d", days.ToString("0.#", language.Culture))
                .Replace(' ', '\u00a0'),
            { } count => language.FormatNumber((long)count),
        };
        return IsIncomplete(figures) ? $"{text}*" : text;
    }

    /// <summary>Returns the change in whole percent, or null unless both values are complete and comparable.</summary>
    public int? GetChange(Figures current, Figures previous) =>
        GetValue(current) is { } now
        && GetValue(previous) is { } before and > 0
        && !IsIncomplete(current)
        && !IsIncomplete(previous)
            ? (int)Math.Round(100 * (now - before) / before, MidpointRounding.AwayFromZero)
            : null;

    /// <summary>Formats a result of <see cref="GetChange"/>, such as "+12%".</summary>
    public static string FormatChange(int percent, Language language)
    {
        var sign = percent switch
        {
            > 0 => "+",
            < 0 => "−",
            _ => "",
        };
        return sign + language.P("permit figures", "{number}%", language.FormatNumber(Math.Abs(percent)));
    }

    private static bool LacksRemoved(Figures figures) => figures.LacksRemovedDossiers;
}
