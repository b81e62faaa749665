#:property PublishAot=false
using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;

// Builds the web site with docfx. Its navigation comes from docs/README.md, so there is only one list of the pages.
const string Source = "artifacts/site-source", Site = "artifacts/site";

// Pages and types that are gone must not stay.
Directory.CreateDirectory(Site).Delete(recursive: true);
Directory.CreateDirectory(Source).Delete(recursive: true);
Directory.CreateDirectory($"{Source}/manual");

File.WriteAllLines($"{Source}/manual/toc.yml", Navigation(File.ReadLines("docs/README.md")));
File.WriteAllText($"{Source}/index.md", "---\nredirect_url: README.html\n---\n");
File.WriteAllText($"{Source}/toc.yml", """
    - { name: Home, href: ~/../../README.md }
    - { name: Manual, href: manual/, homepage: ~/../../docs/README.md }
    - { name: API, href: api/ }
    """);

const string Docfx = "docfx@2.81.0";
using var docfx = Process.Start("dotnet", ["tool", "exec", Docfx, "--yes", "--", ".ci/docs/docfx.json"]);
docfx.WaitForExit();
if (docfx.ExitCode == 0)
{
    Console.WriteLine($"The site is in {Site}. To read it, run: dotnet tool exec {Docfx} -- serve {Site}");
}

return docfx.ExitCode;

static IEnumerable<string> Navigation(IEnumerable<string> index)
{
    foreach (string line in index)
    {
        if (line.StartsWith("## ", StringComparison.Ordinal))
        {
            yield return $"- name: {JsonSerializer.Serialize(line[3..])}";
            yield return "  items:";
        }

        foreach (Match link in Regex.Matches(line, @"\[(?<title>[^\]]+)\]\((?<page>[^)#]+\.md)\)"))
        {
            string title = link.Groups["title"].Value;
            title = title.StartsWith('`') ? title.Trim('`') : char.ToUpperInvariant(title[0]) + title[1..];
            yield return $"  - name: {JsonSerializer.Serialize(title)}";
            yield return $"    href: ~/../../docs/{link.Groups["page"].Value}";
        }
    }
}
