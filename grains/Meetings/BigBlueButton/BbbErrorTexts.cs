namespace Actors.Meetings;

/// <summary>Wraps the English error messages that come from a BigBlueButton server or from the HTTP client.</summary>
/// <remarks>
/// In English, the message is passed on unchanged, because API clients receive it. A translation adds a sentence that
/// explains the kind of error.
/// </remarks>
public static class BbbErrorTexts
{
    public static LocalizableText DescribeOutage(string message) =>
        TranslatableIn("BigBlueButton is not responding", "{message}", message);

    public static LocalizableText DescribeRejection(string message) =>
        TranslatableIn("BigBlueButton rejected the request", "{message}", message);
}
