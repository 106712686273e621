namespace Actors.Permits;

/// <summary>A kind of templated email.</summary>
/// <param name="Name">The base name of its template files, <c>name.txt</c> and <c>name.html</c>.</param>
/// <param name="CreateExampleValues">Creates sample values, for previews and for detecting undefined variables.</param>
public sealed record TemplateKind(string Name, Func<Language, IReadOnlyDictionary<string, object>> CreateExampleValues);
