using System.Text.RegularExpressions;

namespace Actors.Permits;

/// <summary>Renders emails from Liquid templates. Files in Mail:Templates override the built-in ones.</summary>
public sealed partial class MailTemplates(MailOptions options)
{
    private const string LayoutName = "frame";
    private static readonly string s_builtInFolder = Path.Combine(AppContext.BaseDirectory, "templates", "mail");
    private readonly Lazy<Dictionary<string, Template>> _templates = new(() => LoadTemplates(options.Templates));

    public static IReadOnlyList<TemplateKind> Kinds { get; } = PermitMailer.TemplateKinds;

    public static TemplateKind? FindKind(string name) => Kinds.FirstOrDefault(kind => kind.Name == name);

    /// <summary>Validates the template overrides in Mail:Templates and returns the error messages.</summary>
    public static IEnumerable<string> Validate(MailOptions options)
    {
        if (options.Templates is not { } folder)
        {
            yield break;
        }

        var names = Kinds
            .Select(kind => kind.Name)
            .Append(LayoutName)
            .SelectMany(name => new[] { $"{name}.txt", $"{name}.html" })
            .ToArray();
        var files = Directory.EnumerateFiles(folder).Where(file => Path.GetExtension(file) is ".txt" or ".html");
        foreach (var file in files.Where(file => !names.Contains(Path.GetFileName(file))))
        {
            yield return $"{file} is not a known mail template. The valid names are {string.Join(", ", names)}.";
        }

        string? error = null;
        try
        {
            var templates = new MailTemplates(new MailOptions { Templates = folder });
            foreach (var kind in Kinds)
            {
                var values = kind.CreateExampleValues(Language.English);
                RenderedMail[] mails =
                [
                    templates.Render(kind.Name, values, Language.English, isForWorkPermits: true),
                    templates.Render(kind.Name, values, Language.English, isForWorkPermits: false),
                ];
                var texts = mails.Select(mail => $"{mail.Subject}\n{mail.Text}\n{mail.Html}");
                var unfilled = UnfilledRegex().Match(string.Join('\n', texts));
                if (unfilled.Success)
                {
                    throw new TemplateException(
                        $"The mail template {kind.Name} in {folder} would be sent with {unfilled.Value} in it. "
                            + "Put variables in double braces, and give the translate filter all its values."
                    );
                }
            }
        }
        catch (TemplateException exception)
        {
            error = exception.Message;
        }

        if (error is not null)
        {
            yield return error;
        }
    }

    /// <summary>Renders the subject, text and HTML of an email inside the shared layout.</summary>
    /// <param name="organisation">It signs the email, if it has a name.</param>
    /// <exception cref="TemplateException">The template uses a variable that this email does not provide.</exception>
    public RenderedMail Render(
        string name,
        IReadOnlyDictionary<string, object> values,
        Language language,
        bool isForWorkPermits,
        OrganisationProfile? organisation = null
    )
    {
        var template = _templates.Value[name];
        var frame = _templates.Value[LayoutName];
        var all = new Dictionary<string, object>(values)
        {
            ["work_permits"] = isForWorkPermits,
            ["sender"] = organisation is { IsNamed: true } ? organisation.Name : language.L("The permit office"),
        };
        var subject = MailMessages.ToSingleLine(template.Subject!.Render(all, language, isHtml: false));
        all["subject"] = subject;
        return new RenderedMail(
            subject,
            frame.Text.Render(all, language, isHtml: false, template.Text.Render(all, language, isHtml: false)),
            frame.Html.Render(all, language, isHtml: true, template.Html.Render(all, language, isHtml: true))
        );
    }

    private static Dictionary<string, Template> LoadTemplates(string? folder)
    {
        var templates = Kinds.ToDictionary(
            kind => kind.Name,
            kind =>
            {
                var (subject, text) = TemplateFile.ReadMail(ResolvePath(folder, $"{kind.Name}.txt"));
                return new Template(subject, text, TemplateFile.Read(ResolvePath(folder, $"{kind.Name}.html")));
            }
        );
        templates[LayoutName] = new Template(
            Subject: null,
            TemplateFile.Read(ResolvePath(folder, $"{LayoutName}.txt")),
            TemplateFile.Read(ResolvePath(folder, $"{LayoutName}.html"))
        );
        return templates;
    }

    private static string ResolvePath(string? folder, string file)
    {
        var overridePath = folder is null ? null : Path.Combine(folder, file);
        return File.Exists(overridePath) ? overridePath : Path.Combine(s_builtInFolder, file);
    }

    /// <summary>Matches a name in single braces, which Liquid treats as ordinary text.</summary>
    [GeneratedRegex(@"\{ *\w+ *\}", RegexOptions.NonBacktracking)]
    private static partial Regex UnfilledRegex();

    private sealed record Template(TemplateFile? Subject, TemplateFile Text, TemplateFile Html);
}

/// <summary>The output of a mail template.</summary>
public sealed record RenderedMail(string Subject, string Text, string Html);
