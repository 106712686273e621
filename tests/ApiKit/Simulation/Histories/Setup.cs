namespace Actors.ApiKit.Simulation;

/// <summary>The variant of a module's world in which a history happens. It has parameters as a step does.</summary>
internal abstract record Setup
{
    /// <summary>Returns the steps of every world, and those in the namespace of a setup.</summary>
    public static Type[] FindSteps(Type setup) =>
        [
            .. new[] { typeof(Step), setup }
                .SelectMany(owner => owner.Assembly.GetTypes().Where(type => type.Namespace == owner.Namespace))
                .Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(Step)))
                .OrderBy(type => type.Name, StringComparer.Ordinal),
        ];

    public abstract World CreateWorld();

    public sealed override string ToString() => Notation.Format(this);
}
