namespace Actors.ApiKit.Simulation;

/// <summary>What the product answered to a step.</summary>
internal enum Outcome
{
    Done,

    /// <summary>The product refused, so no view may change.</summary>
    Refused,

    /// <summary>The step succeeded, and no view may change.</summary>
    NoEffect,

    /// <summary>
    /// The step did not succeed, but may leave a trace, as a refused scan or a partner's failure does.
    /// </summary>
    Failed,
}
