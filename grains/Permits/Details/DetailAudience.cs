namespace Actors.Permits;

/// <summary>Who sees the values of one of the office's own details.</summary>
public enum DetailAudience
{
    /// <summary>Staff who handle permits, and those who only look them up.</summary>
    Staff = 0,

    /// <summary>Only staff who handle permits.</summary>
    Office = 1,

    /// <summary>Also the callers of the public check, for a valid permit.</summary>
    Public = 2,
}
