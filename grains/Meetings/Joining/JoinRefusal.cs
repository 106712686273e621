namespace Actors.Meetings;

/// <summary>Why BigBlueButton refused a browser that Actors had sent to a conference.</summary>
public enum JoinRefusal
{
    /// <summary>The server lost the conference, or gave a reason that no participant causes.</summary>
    ServerFault,

    /// <summary>The conference has as many participants as it allows.</summary>
    Full,

    /// <summary>The conference was ended after Actors had signed the join URL.</summary>
    Ended,

    /// <summary>The conference's guest policy admits no one.</summary>
    Denied,
}
