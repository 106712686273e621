namespace Actors.Migrations;

/// <summary>A step that is written in C#. Its class has a <see cref="StepAttribute"/>.</summary>
internal interface IStep
{
    void Run(StoredData data);
}

/// <summary>Gives an <see cref="IStep"/> its position in the <see cref="Chain"/>.</summary>
/// <param name="release">The release whose format the step leads to, which is also the name of its folder.</param>
/// <param name="name">The steps of a release run in the order of their names.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class StepAttribute(string release, string name) : Attribute
{
    public string Release { get; } = release;

    public string Name { get; } = name;
}
