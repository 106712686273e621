namespace Actors.Printing;

/// <summary>How certain a print's charge is. The numbers are stored.</summary>
public enum PrintPhase
{
    /// <summary>The print is in its terminal's queue.</summary>
    Open = 0,

    /// <summary>The print has ended, but its terminal has not reported the end of the job.</summary>
    Unconfirmed = 1,

    /// <summary>The terminal has been silent for a day. Its report would still correct the charge.</summary>
    Assumed = 2,

    /// <summary>The charge is final: the terminal has reported it, or never had the print.</summary>
    Confirmed = 3,
}
