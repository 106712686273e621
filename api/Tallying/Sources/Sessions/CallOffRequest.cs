namespace Actors.Api.Tallying.Sources;

/// <summary>The call-off of a session or of a whole campaign.</summary>
/// <param name="Text">Plain text to add to the email, such as the reason.</param>
/// <param name="NotifyNotChosen">
/// False leaves out the holders of tickets without a session for which no one chose between every session and any.
/// </param>
public sealed record CallOffRequest(
    [property: StringLength(CallOffRequest.MaxTextLength)] string? Text = null,
    bool NotifyNotChosen = true
)
{
    internal const int MaxTextLength = 2_000;

    /// <summary>Returns the text without control characters other than line breaks, or null if it is empty.</summary>
    internal string? GetPlainText()
    {
        var text = string.Concat((Text ?? "").Where(letter => letter == '\n' || !char.IsControl(letter))).Trim();
        return text.Length > 0 ? text : null;
    }
}
