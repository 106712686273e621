namespace Actors.Api.StaffConsole;

/// <summary>
/// A message about the result of an action. It is a class, so that each message renders as a new element even if its
/// text repeats. The browser hides the previous element when the next action begins.
/// </summary>
public sealed class Notice(string text, NoticeTone tone)
{
    public string Text => text;

    public NoticeTone Tone => tone;

    public string StyleClass =>
        tone switch
        {
            NoticeTone.Success => "good",
            NoticeTone.Refusal => "bad",
            _ => "warn",
        };
}

/// <summary>How a <see cref="Notice"/> looks.</summary>
public enum NoticeTone
{
    Success,

    /// <summary>The answer is no, or the input is wrong.</summary>
    Refusal,

    /// <summary>Neither a success nor a refusal, such as a fault of Actors or an action with nothing to do.</summary>
    Warning,
}
