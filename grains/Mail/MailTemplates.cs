using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Actors.Permits;
using Fluid;

namespace Actors.Mail;

/// <summary>Mails from files: those of the program, and in their place those that an operator put into Mail:Templates.</summary>
internal sealed class MailTemplates(MailOptions options)
{
    private const string Frame = "frame";
    private static readonly string s_shipped = Path.Combine(AppContext.BaseDirectory, "templates", "mail");
    private readonly Lazy<Dictionary<string, Template>> _templates = new(() => Read(options.Templates));

    public static IReadOnlyList<TemplateKind> Kinds { get; } = PermitMails.Kinds;

    public static TemplateKind? Find(string name) => Kinds.FirstOrDefault(kind => kind.Name == name);

    /// <summary>What is wrong with an operator's files, one sentence each.</summary>
    public static IEnumerable<string> Problems(string folder)
    {
        var names = Kinds
            .Select(kind => kind.Name)
            .Append(Frame)
            .SelectMany(name => new[] { $"{name}.txt", $"{name}.html" })
            .ToArray();
        var files = Directory.EnumerateFiles(folder).Where(file => Path.GetExtension(file) is ".txt" or ".html");
        foreach (var file in files.Where(file => !names.Contains(Path.GetFileName(file))))
        {
            yield return $"{file} is no template of a mail: these are {string.Join(", ", names)}.";
        }

        string? fault = null;
        try
        {
            var own = new MailTemplates(new MailOptions { Templates = folder });
            foreach (var kind in Kinds)
            {
                own.Render(kind.Name, kind.Example());
            }
        }
        catch (TemplateException failure)
        {
            fault = failure.Message;
        }

        if (fault is not null)
        {
            yield return fault;
        }
    }

    /// <summary>Fills a template in.</summary>
    /// <exception cref="TemplateException">The template names what is not there for this mail.</exception>
    public RenderedMail Render(string name, IReadOnlyDictionary<string, object> values)
    {
        var (template, frame) = (_templates.Value[name], _templates.Value[Frame]);
        var subject = MailMessages.OneLine(template.Subject!.Render(values, isHtml: false));
        var all = new Dictionary<string, object>(values) { ["subject"] = subject };
        return new RenderedMail(
            subject,
            frame.Text.Render(all, isHtml: false, template.Text.Render(all, isHtml: false)),
            frame.Html.Render(all, isHtml: true, template.Html.Render(all, isHtml: true))
        );
    }

    private static Dictionary<string, Template> Read(string? folder)
    {
        var templates = Kinds.ToDictionary(
            kind => kind.Name,
            kind =>
            {
                var (subject, text) = TemplateFile.ReadMail(Find(folder, $"{kind.Name}.txt"));
                return new Template(subject, text, TemplateFile.Read(Find(folder, $"{kind.Name}.html")));
            }
        );
        templates[Frame] = new Template(
            Subject: null,
            TemplateFile.Read(Find(folder, $"{Frame}.txt")),
            TemplateFile.Read(Find(folder, $"{Frame}.html"))
        );
        return templates;
    }

    private static string Find(string? folder, string file) =>
        folder is not null && Path.Combine(folder, file) is var own && File.Exists(own)
            ? own
            : Path.Combine(s_shipped, file);

    private sealed record Template(TemplateFile? Subject, TemplateFile Text, TemplateFile Html);
}

/// <summary>A mail that has a template: its name, and what the template is given.</summary>
/// <param name="Name">Its name; the files are <c>name.txt</c> and <c>name.html</c>.</param>
/// <param name="Example">Values as they may be, for previews and to find what a template names in vain.</param>
internal sealed record TemplateKind(string Name, Func<IReadOnlyDictionary<string, object>> Example);

internal sealed record RenderedMail(string Subject, string Text, string Html);

/// <summary>A file in the language Liquid, parsed. Values are never read as markup or as Liquid.</summary>
internal sealed partial class TemplateFile
{
    private const int MaxBytes = 256 * 1024;
    private static readonly FluidParser s_parser = new();
    private static readonly HtmlEncoder s_html = HtmlEncoder.Create(UnicodeRanges.All);

    // a template of the operator's may loop, but neither for ever nor until the memory is full
    private static readonly TemplateOptions s_options = new TemplateOptionsBuilder()
        .WithStrictVariables()
        .WithStrictFilters()
        .WithMaxSteps(1_000_000)
        .WithMaxOutputSize(4 * 1024 * 1024)
        .Build();

    private readonly string _path;
    private readonly string _source;
    private readonly int _firstLine;
    private readonly IFluidTemplate _template;

    private TemplateFile(string path, string source, int firstLine)
    {
        (_path, _source, _firstLine) = (path, source, firstLine);
        if (!s_parser.TryParse(source, out _template!, out var error))
        {
            throw Fault(
                Place().Match(error) is { Success: true } place
                    ? int.Parse(place.Groups["line"].Value, CultureInfo.InvariantCulture)
                    : 1,
                error.ReplaceLineEndings(" ")
            );
        }
    }

    /// <exception cref="TemplateException">It cannot be read, or is no Liquid.</exception>
    public static TemplateFile Read(string path) => new(path, Load(path), firstLine: 1);

    /// <summary>Reads a mail as text: its first line is <c>Subject: …</c>, then a blank one follows.</summary>
    /// <exception cref="TemplateException">It cannot be read, has no subject, or is no Liquid.</exception>
    public static (TemplateFile Subject, TemplateFile Text) ReadMail(string path)
    {
        const string Mark = "Subject:";
        var lines = Load(path).Split('\n', 3);
        return
            lines.Length == 3
            && lines[0].StartsWith(Mark, StringComparison.Ordinal)
            && string.IsNullOrWhiteSpace(lines[1])
            ? (new(path, lines[0][Mark.Length..].Trim(), firstLine: 1), new(path, lines[2], firstLine: 3))
            : throw new TemplateException($"{path}, line 1: a mail begins with a line 'Subject: …' and a blank one.");
    }

    /// <summary>Fills it in.</summary>
    /// <exception cref="TemplateException">It names something that is not there, or does not end.</exception>
    public string Render(IReadOnlyDictionary<string, object> values, bool isHtml, string? content = null)
    {
        var context = new TemplateContext(s_options);
        foreach (var (name, value) in values)
        {
            context.SetValue(name, value);
        }

        if (content is not null)
        {
            context.SetValue("content", content);
        }

        try
        {
            return _template.Render(context, isHtml ? s_html : NullEncoder.Default);
        }
        catch (Exception failure) when (failure is FluidException or InvalidOperationException)
        {
            throw Fault(LineOf(failure.Message), failure.Message.ReplaceLineEndings(" "));
        }
    }

    private static string Load(string path)
    {
        try
        {
            return new FileInfo(path).Length <= MaxBytes
                ? File.ReadAllText(path).ReplaceLineEndings("\n")
                : throw new TemplateException($"{path} is larger than {MaxBytes / 1024} KiB.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new TemplateException($"{path} cannot be read: {failure.Message}");
        }
    }

    /// <summary>A fault found while filling in has no place: it is where the word stands that it speaks of.</summary>
    private int LineOf(string message)
    {
        var places = Word()
            .Matches(message)
            .Select(word => _source.IndexOf(word.Groups["word"].Value, StringComparison.Ordinal))
            .Where(place => place >= 0);
        return 1 + _source.AsSpan(0, places.FirstOrDefault()).Count('\n');
    }

    private TemplateException Fault(int line, string reason) => new($"{_path}, line {line + _firstLine - 1}: {reason}");

    [GeneratedRegex(@"\((?<line>\d+):\d+\)", RegexOptions.NonBacktracking)]
    private static partial Regex Place();

    [GeneratedRegex("'(?<word>[^']+)'", RegexOptions.NonBacktracking)]
    private static partial Regex Word();
}

/// <summary>A template that cannot be used; the message names the file and the line.</summary>
internal sealed class TemplateException(string message) : Exception(message);

/// <summary>Names of days and months: the program runs without the cultures that know them.</summary>
internal static class FrenchDates
{
    private static readonly string[] s_days = ["dimanche", "lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi"];

    private static readonly string[] s_months =
    [
        "janvier",
        "février",
        "mars",
        "avril",
        "mai",
        "juin",
        "juillet",
        "août",
        "septembre",
        "octobre",
        "novembre",
        "décembre",
    ];

    public static string Day(DayOfWeek day) => s_days[(int)day];

    public static string Month(int month) => s_months[month - 1];
}
