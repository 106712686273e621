using System.Diagnostics.CodeAnalysis;

namespace Actors.ApiKit.Simulation;

/// <summary>Throws a <see cref="ViolationException"/> unless a rule holds.</summary>
internal static class Invariant
{
    public static void Holds(string invariant, [DoesNotReturnIf(false)] bool condition, string evidence)
    {
        if (!condition)
        {
            throw new ViolationException(invariant, evidence);
        }
    }

    /// <summary>Requires several sources to give one answer about a subject.</summary>
    public static void Agree<T>(string invariant, string subject, params (string Source, T Value)[] answers) =>
        Holds(
            invariant,
            answers.DistinctBy(answer => answer.Value).Count() <= 1,
            $"{subject}: {string.Join("; ", answers.Select(answer => $"{answer.Source} says {answer.Value}"))}"
        );
}
