namespace Actors.ApiKit.Simulation;

/// <summary>The product has broken an invariant.</summary>
/// <param name="invariant">The rule, such as "undo: a withdrawal stays". Failures are grouped by it.</param>
/// <param name="evidence">What was seen instead.</param>
internal sealed class ViolationException(string invariant, string evidence) : Exception($"{invariant}\n{evidence}")
{
    public string Invariant => invariant;

    public string Evidence => evidence;
}
