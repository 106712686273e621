namespace Actors.ApiKit;

/// <summary>Names the collections and test classes that a test project starts first.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class LongestTestsAttribute(params string[] names) : Attribute
{
    public string[] Names => names;
}
