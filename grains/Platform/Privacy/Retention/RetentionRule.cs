namespace Actors.Privacy;

/// <summary>
/// A kind of personal data with a retention period. Modules register their rules with their stores.
/// </summary>
/// <param name="Name">The rule's name in the API, in kebab case. Never changes.</param>
/// <param name="Description">What happens at the end of the period, and when the period starts.</param>
public sealed record RetentionRule(string Name, LocalizableText Title, LocalizableText Description, TimeSpan Default)
{
    /// <summary>The shortest period that an administrator can choose.</summary>
    public TimeSpan Minimum { get; init; } = TimeSpan.FromDays(1);

    /// <summary>The setting for this period, if any. If it is configured, it wins over the console.</summary>
    public string? Setting { get; init; }

    /// <summary>The unit of <see cref="Setting"/> if its value is a number, or null if it is a time span.</summary>
    public TimeSpan? SettingUnit { get; init; }

    /// <summary>Returns the period that <see cref="Setting"/> has in a configuration, or null.</summary>
    public TimeSpan? FindConfiguredPeriod(EffectiveSettings? settings)
    {
        if (settings?.FindConfigured(Setting) is not { } value)
        {
            return null;
        }

        return SettingUnit is { } unit
            ? unit * int.Parse(value, CultureInfo.InvariantCulture)
            : TimeSpan.Parse(value, CultureInfo.InvariantCulture);
    }
}
