namespace Actors.Api.Permits;

/// <summary>A kind of permit. It can have one of <c>months</c>, <c>days</c> and <c>hasNoEnd</c>.</summary>
public sealed record PermitKindRequest
{
    /// <summary>The name in lists, files and on the holder's sheet, of at most 100 characters. Required.</summary>
    public string? Name { get; set; }

    /// <summary>The usual length in months, from 1 to 1,200.</summary>
    public int? Months { get; set; }

    /// <summary>The usual length in days, from 1 to 3,660.</summary>
    public int? Days { get; set; }

    /// <summary>Whether a permit that is given no last day is valid until it is withdrawn.</summary>
    public bool HasNoEnd { get; set; }

    /// <summary>What the reminder says about renewing. Omit it for the office's general text.</summary>
    [StringLength(ExpiryReminderSettings.MaxInstructionsLength)]
    [RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)]
    public string? ReminderText { get; set; }
}
