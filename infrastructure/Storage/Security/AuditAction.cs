using System.Reflection;

namespace Actors.Storage;

/// <summary>A kind of event in the audit log. It is the same whether it comes from the console or the API.</summary>
/// <remarks>The platform and each module declare theirs in one class, such as <c>PlatformAudit</c>.</remarks>
/// <param name="code">Such as <c>platform.set_roles</c>. It is stored and published, so it never changes.</param>
/// <param name="label">The phrase that the console shows.</param>
/// <param name="consoleName">The <see cref="ConsoleName"/>, if it does not follow from the code.</param>
public sealed class AuditAction(string code, LocalizableText label, string? consoleName = null)
{
    public string Code => code;

    public LocalizableText Label => label;

    /// <summary>
    /// The word that begins <see cref="AuditEvent.What"/> in the console, which has no HTTP method. By default, it is
    /// the end of the code in Pascal case, such as <c>SetRoles</c>. API clients filter by it, so it never changes.
    /// </summary>
    public string ConsoleName { get; } = consoleName ?? ToPascalCase(code.Split('.')[^1]);

    /// <summary>Returns the actions in the public static fields of a class.</summary>
    public static IReadOnlyList<AuditAction> ListDeclaredIn(Type type) =>
        [
            .. type.GetFields(BindingFlags.Public | BindingFlags.Static)
                .Select(member => member.GetValue(null))
                .OfType<AuditAction>(),
        ];

    /// <summary>Returns the same action under another <see cref="ConsoleName"/>.</summary>
    public AuditAction WithConsoleName(string name) => new(code, label, name);

    private static string ToPascalCase(string words) =>
        string.Concat(words.Split('_').Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
}
