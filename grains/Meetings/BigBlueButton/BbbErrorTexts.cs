namespace Actors.Meetings;

/// <summary>Makes the English error messages from a BigBlueButton server or the HTTP client translatable.</summary>
/// <remarks>
/// In English, the message stays unchanged, because API clients receive it. Other languages keep the English message
/// and add a translated sentence, such as "BigBlueButton is not responding".
/// </remarks>
public static class BbbErrorTexts
{
    public static LocalizableText DescribeOutage(string message) =>
        TranslatableIn("BigBlueButton is not responding", "{message}", message);

    public static LocalizableText DescribeRejection(string message) =>
        TranslatableIn("BigBlueButton rejected the request", "{message}", message);
}
