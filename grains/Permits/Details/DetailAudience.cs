namespace Actors.Permits;

/// <summary>Who sees the values of one of the office's own details.</summary>
public enum DetailAudience
{
    /// <summary>Only staff who handle permits. It is the default, because a detail can be a home address.</summary>
    Office = 0,

    /// <summary>Also wardens, who can find a permit by it.</summary>
    Staff = 1,

    /// <summary>Also the callers of the public check, for a valid permit.</summary>
    Public = 2,
}
