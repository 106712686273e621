using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>The request body of Publik's workflow action "User Notification".</summary>
/// <remarks>Publik does not resend a refused notification, so whatever part of it is usable is delivered.</remarks>
/// <param name="Summary">The title. If it is empty, the start of the body is used.</param>
/// <param name="NameIds">The IDs of the recipients, as a list or separated by commas.</param>
/// <param name="Id">What the message is about. It is the same at every status of a form.</param>
/// <param name="Origin">The sender's name, by which users can mute it.</param>
internal sealed record PublikNotification(
    [property: ShortenToFit, StringLength(PublikNotification.MaxSummaryLength)] string? Summary = null,
    [property: JsonConverter(typeof(NamesConverter))] ImmutableArray<string> NameIds = default,
    string? Id = null,
    [property: ShortenToFit(IsMultiline = true), StringLength(10_000)] string? Body = null,
    string? Url = null,
    [property: ShortenToFit, StringLength(64)] string? Origin = null
) : IValidatableObject
{
    public const int MaxBytes = 1 << 20;

    private const int MaxSummaryLength = 200;
    private const int MaxUrlLength = 1_000;
    private const int MaxRecipients = 10_000;
    private const int TtlSeconds = 86_400;
    private const string DefaultOrigin = "portal";

    private static readonly RegularExpressionAttribute s_link = new(ValidationPatterns.Link);

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (GetTitle().Length == 0)
        {
            yield return new("summary is missing.");
        }
        else if (GetRecipients().Count is 0 or > MaxRecipients)
        {
            yield return Translatable("name_ids must list 1 to 10,000 user IDs of 1 to 128 characters.")
                .ToValidationResult();
        }
    }

    /// <summary>Returns the IDs that a user can have.</summary>
    public IReadOnlyCollection<string> GetRecipients() =>
        NameIds.IsDefault ? [] : [.. NameIds.Where(Ids.IsValidUserOrGroupId)];

    /// <summary>Converts a valid request.</summary>
    /// <param name="topic">Makes push services and devices replace the earlier message too.</param>
    public NotificationContent ToContent(string topic) =>
        new(
            string.IsNullOrWhiteSpace(Origin) ? DefaultOrigin : Origin,
            GetTitle(),
            Body ?? "",
            GetUsableUrl(),
            Icon: null,
            Image: null,
            Locale: null,
            Actions: [],
            TtlSeconds,
            Urgency.Normal,
            topic,
            ValidFrom: null,
            ValidTo: null
        );

    private string GetTitle()
    {
        var text = string.IsNullOrWhiteSpace(Summary) ? DisplayText.Fit(Body ?? "", MaxSummaryLength) : Summary;
        return string.Join(' ', text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>A shortened link would lead elsewhere, so one that cannot be used is left out.</summary>
    private string? GetUsableUrl() =>
        Url?.Trim() is { Length: <= MaxUrlLength } url && s_link.IsValid(url) ? url : null;
}
