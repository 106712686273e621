namespace Actors.ApiKit.Simulation;

/// <summary>One thing that a person, a device, a partner or the clock does.</summary>
/// <remarks>
/// A step's parameters are enums and booleans, so the simulator can choose, print, parse and simplify them. List the
/// plainest member of an enum first, because shrinking prefers it.
/// </remarks>
internal abstract record Step
{
    /// <summary>Returns whether the actor has what the step needs, such as a link. Other steps are skipped.</summary>
    public virtual bool IsPossible(World world) => true;

    /// <exception cref="ViolationException">The product's answer is wrong.</exception>
    public abstract Task<Outcome> RunAsync(World world);

    public sealed override string ToString() => Notation.Format(this);
}

/// <summary>A step of one module.</summary>
internal abstract record Step<TWorld> : Step
    where TWorld : World
{
    public sealed override bool IsPossible(World world) => IsPossibleIn((TWorld)world);

    public sealed override Task<Outcome> RunAsync(World world) => RunInAsync((TWorld)world);

    /// <inheritdoc cref="Step.IsPossible"/>
    protected virtual bool IsPossibleIn(TWorld world) => true;

    /// <inheritdoc cref="Step.RunAsync"/>
    protected abstract Task<Outcome> RunInAsync(TWorld world);
}
