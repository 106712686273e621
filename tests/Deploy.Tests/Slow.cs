namespace Actors.Deploy.Tests;

/// <summary>The trait of tests that take minutes. CONTRIBUTING.md says when they run.</summary>
internal static class Slow
{
    public const string Trait = "Speed";
    public const string Value = "Slow";
}
