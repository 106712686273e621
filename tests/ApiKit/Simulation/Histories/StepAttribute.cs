using System.Reflection;

namespace Actors.ApiKit.Simulation;

/// <summary>Offers a step to the random search.</summary>
/// <param name="feature">The kind of feature. Some histories use only three kinds, so that those meet often.</param>
/// <param name="operations">The <see cref="ChangingOperations"/> that the step calls.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
internal sealed class StepAttribute(string feature, params string[] operations) : Attribute
{
    /// <summary>
    /// The feature of the steps that every history may use, because the others have no work without them.
    /// </summary>
    public const string Basics = "basics";

    public string Feature => feature;

    public string[] Operations => operations;

    /// <summary>How often the step is chosen, relative to the others.</summary>
    public int Weight { get; init; } = 10;

    /// <summary>False if the step's last request is meant to have an effect each time that it is sent.</summary>
    public bool IsIdempotent { get; init; } = true;

    public static StepAttribute Of(Type step) =>
        step.GetCustomAttribute<StepAttribute>() ?? throw new InvalidOperationException($"{step} needs [Step].");
}
