# The rules of mask@2. The header and the parts of mask-patterns.yaml apply here too, and so do its rules for
# addresses and cards. MaskRules adds the formats of VendorTokens, and the part KEPT for the argument keep.
#
# The rules for secrets work in three stages. They mark the end of each secret's name, and remove the marks
# of harmless names. They mark the start of the value that belongs to a name or to a command's option. Then
# two rules mask from that mark to the end of the value. A pattern that starts with a mark costs little.
#
# An ampersand must follow a letter or a bar, or close a class: the server's cache takes any other for an anchor of YAML.
#
#   hints   A record is searched only if its lower-cased text has a hint of some rule, and a rule runs only
#           if the text has one of its own. "TEXT: [A, B]" tests A and B only after TEXT, and only to select
#           the record. A hint must start with a literal text, and allow for the escapes of JSON.
#   needs   Another condition for running the rule: a pattern in the record with its marks. A rule that starts with
#           a mark is as quick without one.
parts:
  # After a secret's name.
  NAMED: '\x{FDD4}'
  # Inside a name, after a word such as "password".
  WORD_END: '\x{FDD5}'
  # Before a value to mask.
  VALUE: '\x{FDD6}'
  MARK: '[<NAMED><VALUE>]'
  # Where a word ends inside the name of a field.
  IN_FIELD: '<NAMED>?'
  SECRET_KEY: '<NAMED>'
  SECRET_TEXT_KEY: '<NAMED>'
  WHOLE_NAME: '[\w.<NAMED>-]*<NAMED>'
  ASSIGN: '(?:%5[Dd])?<COLORS>\s*(?:=>|:?==?|:|%3[ADad]|\\u003d)\s*<COLORS>'
  EQUALS: '(?:=|\\+u003[Dd]|%3[Dd])'
  QUOTE: '(?:\\*"|'')'
  # Python's bytes, SQL's escape strings, and the types that PHP and Go print.
  BEFORE_QUOTE: '(?:[bruEN]|string\(\d+\) |\(string\) \(len=\d+\) )?'
  ENCODED_QUOTE: '\\+x22|\\+u0022|%22|&quot;|&#34;|\\*"\\*"'
  BRACKETED: '\w*[({\x5b](?:<INNER_STRING>|''[^''"\r\n]*''|[({\x5b][^])}\r\n"]*[])}]|[^])}\r\n"\\]|\\+[^"\\rn])*<UNQUOTED>*'
  PLAIN: '[^\s"''\\]'
  # Eleven or more letters and digits, with a digit where names and numbers have none.
  RANDOM: '(?:[A-Za-z\d]{9}[A-Za-z]\d|\d[A-Za-z][A-Za-z\d]{9})'
  # Between a name and its value in a sentence.
  VERB: '(?:(?: is \w+)? for(?: user)? [^\s"]+?(?: is:?| to|:)| (?:is|was|provided|used|(?:set |reset |changed )?to):?)? +'
  # From a command to the dash of one of its options, and from there to the value; in a line or in a list.
  TO_OPTION: '(?:[^"\\|;]|\\+[^n\\]|",\s*")*?(?:[ '']|\\+"|",\s*")-'
  TO_ARGUMENT: '(?: +|=|\\u003d|",\s*"|\\+",\s*|'',\s*|\\+" a\d+<EQUALS>)'
  ARGUMENT_START: '[^\s"''\\-]|(?:''|\\+")[^\s,\]]'
  OPTION: '.*[^\w-]-'
  # A list or map of JSON with up to three levels.
  SHALLOW: '[{[](?:<FLAT>|[{[](?:<FLAT>|[{[](?:<FLAT>)*[]}])*[]}])*[]}]'
  IDENTIFIER: '[a-z]+(?:[A-Z_/.-][a-z]+)*'
  # What follows a word such as "password" in a name that only describes a secret.
  DESCRIPTION: '(?i:s?[_.-]?(?:store(?:ref)?|(?:(?:key|min|max|last|reset)[_.-]?)?(?:name|namespace|ref|arn|path|file|dir|stdin|type|mode|method|provider|endpoint|version|policy|length|age|ttl|count|attempts|enabled|required|status|decision|reason|expir(?:y|es|ed|ation)|changed|updated)(?:[_.-]?(?:at|in))?)|\.k8s\.io)'
  ERROR_WORD: '(?i:no|not|an?|the|cannot|can''t|could|couldn''t|unable|fail(?:ed|ure)|error|invalid|incorrect|wrong|bad|missing|empty|expired|revoked|required|must|unknown|unexpected|unsupported|malformed|illegal|unauthorized|forbidden|denied|access|permission|operation|authentication|connection|context|timeout|timed|too|dial|open|read|stat|rpc|tls|x509|oauth2|EOF|[\w.]+(?:exception|error)|(?:token|secret|password|key|signature|user|request|resource)s?<NAMED>? (?:is|was|has|not|does|must|contains|expired|failed|updated|unchanged))'
  # What a program prints in place of a secret.
  HIDDEN: '(?:\*{3,}|\x5b(?:FILTERED|PROTECTED|REDACTED)\]|\(sensitive value\)|<set to the key|\$[A-Z]+_[A-Z_]+<NAMED>?)'
  WORD_BREAK: '(?:\s|\\*"|\\+[nr]|[,;:.)}\]]+(?:[\s"\\]|$)|$)'
  TOKEN_START: '(<ESCAPE>|\x5b[\d;]*m|^|[^\da-zA-Z])'

# They work on the JSON of a whole record, so that they see neighbours. They must keep it valid.
record:
  - hints: [{key: [private key]}]
    pattern: '(-----BEGIN [A-Z ]*PRIVATE KEY-----|-----BEGIN PGP PRIVATE[A-Z ]*-----)(?:[^"\\-]|\\+[^"\\]|-[^"\\-])+'
    replacement: $1*
  # Options whose name does not tell that they take a password. Each letter has its own rule, because a match
  # can span the name of another command: "curl URL && mysql -u bob -pVALUE".
  - hints: [{'-[puaw]': ['m(?:ysql|ariadb|ongo)<OPTION>p', 'login<OPTION>p', 'sshpass<OPTION>p']}]
    pattern: '((?:mysql|mariadb)<TO_OPTION>p|sshpass<TO_OPTION>p<TO_ARGUMENT>?|(?:login\b|mongo)<TO_OPTION>p<TO_ARGUMENT>)(<ARGUMENT_START>)'
    replacement: $1<VALUE>$2
  - hints: [{'-[puaw]': ['sqlcmd<OPTION>p', ipmitool]}]
    pattern: '((?:sqlcmd|ipmitool)<TO_OPTION>P<TO_ARGUMENT>?)(<ARGUMENT_START>)'
    replacement: $1<VALUE>$2
  - hints: [{'-[puaw]': ['-cli<OPTION>a']}]
    pattern: '((?:redis|valkey)-cli<TO_OPTION>a<TO_ARGUMENT>)(<ARGUMENT_START>)'
    replacement: $1<VALUE>$2
  - hints: [{'-[puaw]': ['ldap<OPTION>w', '-asplaintext', '(?:curl|smbclient)<OPTION>(?:u|-proxy-user)']}]
    pattern: '(ldap[a-z]+<TO_OPTION>w<TO_ARGUMENT>|ConvertTo-SecureString +(?:-String +)?|(?:curl|smbclient)<TO_OPTION>(?:U<TO_ARGUMENT>?|-proxy-user<TO_ARGUMENT>))(<ARGUMENT_START>)'
    replacement: $1<VALUE>$2
  # Options without a value can come before the u, as in -fsSu.
  - hints: [{'-[puaw]': ['smbclient<OPTION>u']}, {curl: ['curl<OPTION>[fiklsv-]*u']}]
    pattern: '((?:curl|smbclient)<TO_OPTION>(?:[fiIkLsSv]*u<TO_ARGUMENT>?|-user<TO_ARGUMENT>))(<ARGUMENT_START>)'
    replacement: $1<VALUE>$2
  # In "-password VALUE", the p only starts the option's name.
  - pattern: '-p<VALUE>(assw(?:or)?d|assphrase|asscode|ass|wd)\b'
    replacement: -p$1
  # Statements of SQL, SMTP and Redis.
  - hints: [{identified: ['identified (?:by|with)']}, {auth: ['auth\\*" \\*"', 'auth (?:plain|login|xoauth2) ']}]
    pattern: '(IDENTIFIED(?: WITH [^\s"]+)? (?:BY|AS)(?: PASSWORD)? +|AUTH (?:PLAIN|LOGIN|XOAUTH2) )([^\s"])|((?i:identified(?: with [^\s"]+)? (?:by|as) +|\\"auth\\+" (?:\\+"[^"\\]*\\+" )?))(''|\\+")'
    replacement: $1$3<VALUE>$2$4
  # Names that contain a word.
  - hints:
      - pass: [passw, passphrase, passcode]
      - secret
      - key: ['api.?key', 'access.?key', 'private.?key']
      - auth: [authorization]
      - cookie
      - cred: [credential]
    pattern: '(?i)(p(?:assw(?:or)?d|assphrase|asscode|rivate[_. -]?key)|secret|a(?:uthorization|(?:pi|ccess)[_. -]?key)|c(?:ookie|redential))([\w.-]*)'
    replacement: $1<WORD_END>$2<NAMED>
  # Descriptions such as secretName, stack frames, and the names of classes before a message.
  - pattern: '<WORD_END>(?:(<DESCRIPTION>)<NAMED>|([\w.-]*\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))<NAMED>(:\d)|([\w.-]*(?:Exception|Error|Filter))<NAMED>( *: ))'
    replacement: $1$2$3$4$5
  # A key of JSON can go on after a space or a slash.
  - pattern: '<WORD_END>([\w.-]*<NAMED>)(?:([^"\\<WORD_END>]+)("\s*:))?'
    replacement: $1$2<NAMED>$3
  # Names that end in a word.
  - hints: [{token: ['token(?:.?(?:value|string))?\b']}, {cred: ['-creds\b']}]
    pattern: '(?i)(?:token(?:[_.-]?(?:value|string))?|-(?:-|src-|dest-)creds)\b'
    replacement: $0<NAMED>
  # "pass" alone is also a test result, and PWD in capitals the working directory.
  - hints: [{pass: ['pass(?:in|out)?\b']}, 'pwd?\b']
    pattern: '((?i:(?:[_.]|[ "''-]-|store|key|require|db|bind|user|admin|root)pass(?:in|out)?|[_;]pwd|(?:[_.]|bind|root)pw)|[Pp]wd|[a-z]Pass)\b|((?:\b|<ESCAPE>)[Pp]ass)(<EQUALS><PLAIN>{4}|<QUOTE>?\s*[=:]\s*(?:\\+"|'')|"\s*:\s*")|(PWD)(<EQUALS>[^\s"\\/][^:])'
    replacement: $1$2$4<NAMED>$3$5
  - hints:
      - key: ['a(?:ccount|dmin|pp|pplication|uth).?key', 'c(?:lient|onsumer).?key', 's(?:ecret|hared|igning|ubscription).?key', 'encryption.?key', 'licen[sc]e.?key', 'master.?key', 'jwt.?key']
    pattern: '(?i)(?:(?:a(?:ccount|dmin|pp|pplication|uth)|client|consumer|s(?:hared|igning|ubscription)|encryption|master|jwt)[_.-]?|licen[sc]e[_. -]?|secret<NAMED>+ )key(?:-data)?\b'
    replacement: $0<NAMED>
  # Names that are a secret's only before a long value.
  - hints:
      - auth: ['auth[\\"'']*(?::|<EQUALS>)\W*[\w+/]{16}']
      - sig: ['sig(?:nature)?<EQUALS>[\w%+/\\-]{16}']
      - sess: [jsessionid, phpsessid]
      - key: ['key\W+[\w%./\\-]{20}']
      - code: ['code<EQUALS>[\w%./\\-]{20}']
    pattern: '(?i)(auth)(<QUOTE>?(?::|<EQUALS>) ?<QUOTE>?[\w+/]{16})|((?:\b|u0026)sig|signature|jsessionid|phpsessid)(<EQUALS>[\w%+/\\-]{16})|((?:[?&]|u0026)(?:key|code)|(?-i:_KEY))(<QUOTE>?(?::|<EQUALS>) ?<QUOTE>?[\w%./\\-]{20})'
    replacement: $1$3$5<NAMED>$2$4$6
  - pattern: '<NAMED>{2,}'
    replacement: <NAMED>
  # Harmless names, only as a whole: STATUSPAGE_TOKEN is a secret's.
  - needs: <NAMED>
    pattern: '((?i:(?:^|[^\w.<NAMED>-]|<ESCAPE>)(?:(?:next[_-]?page|page|next|continuation|cancellation)[_-]?token|unexpected token|imagepullsecrets)|allow-credentials)|--no-password|(?:/etc/|pam_\w+\()passwd)<NAMED>'
    replacement: $1
  - find: keep
    needs: <NAMED>
    pattern: '((?:^|[^\w.<NAMED>-]|<ESCAPE>)-{0,2}(?:<KEPT>))<NAMED>([^\w.-])'
    replacement: $1$2
  # {"name": "DB_PASSWORD", "value": "VALUE"}, also as YAML, XML and a printed object: the name passes its mark on.
  - pattern: '<NAMED><QUOTE>?(?:[\s,]|\\+n)+(?:<QUOTE>[Tt]ype<QUOTE>: ?<QUOTE>\w+<QUOTE>, ?)?<QUOTE>?\w*[Vv]alue\b'
    replacement: $0<NAMED>
  # The collector sorts the keys of a map, so others can come between the two.
  - needs: '<NAMED>".*alue"'
    pattern: '("(?i:name|key)": ?"<WHOLE_NAME>"(?:, ?"[^"]*": ?(?:"<CHARACTER>*"|[\w.+-]+|<SHALLOW>))+?, ?"[Vv]alue)"'
    replacement: '$1<NAMED>\"'
  - needs: 'alue.*<NAMED>'
    pattern: '(alue)(<QUOTE>: ?(?:"<CHARACTER>*"|\\+"[^"]*"|''[^''"]*''), ?<QUOTE>(?i:name|key)<QUOTE>: ?<QUOTE><WHOLE_NAME><QUOTE>)'
    replacement: $1<NAMED>$2
  # A list of names, such as ["user", "password", "email"], has no values.
  - needs: '<NAMED><QUOTE>,'
    pattern: '(,\s*<QUOTE>\w[\w.-]*|<QUOTE>secrets)<NAMED>(<QUOTE>,\s*<QUOTE><IDENTIFIER><QUOTE>)|(<QUOTE>\w[\w.-]*)<NAMED>(<QUOTE>,\s*<QUOTE><IDENTIFIER><QUOTE>,)'
    replacement: $1$2$3$4
  # The next element of a list or a tuple.
  - needs: '<NAMED><QUOTE>\s*,'
    pattern: '([,[]\s*"<WHOLE_NAME>"\s*,\s*")([^"])|([,([]\s*b?\\+"<WHOLE_NAME>\\+"\s*,\s*)(b?\\+")|([^:=>\s]\s*''<WHOLE_NAME>''\s*,\s*)(b?'')'
    replacement: $1$3$5<VALUE>$2$4$6

# They work on one key or value, which may hold JSON at any level of escaping. Here "needs" stands for a
# mark inside such a text, or the name of a field.
text:
  # The password of a URL, where digits before a slash are a port; a token as its user; the addresses of Go's and Oracle's drivers.
  - hints: [{'@': ['://[^ ]*@', ':\\+/', '@(?:tcp|unix)', 'oracle:', sqlplus]}]
    pattern: '(:\\*/\\*/)[\w%-]*<RANDOM>[\w%<NAMED>-]*(?::[^\s/"]*)?(@)|(:\\*/\\*/[^\s/:"]*:)(?:\d*[^\s/"\d\\][^\s"]*|[^\s/"]+)(@)|(:)[^\s"/][^\s"]*(@(?:tcp|unix)\d?\()|((?:oracle:\w+:|sqlplus +(?:-\w+ +)*)\w+\\*/)[^\s"]+(@)'
    replacement: $1$3$5$7*$2$4$6$8
  # An error message after a name, and words that stand for no value.
  - needs: <MARK>
    pattern: '<NAMED>((?:: +<ERROR_WORD>|<QUOTE>?(?:(?: ?= ?|: ?)(?i:null|nil|<nil>|none|undefined|true|false|yes|no|\?|\$\d\d?)|(?: ?=>? ?|: *)<QUOTE>?<HIDDEN>))<WORD_BREAK>|: +(?:(?:Get|Post|secrets?<NAMED>) \\*"|[45]\d\d [A-Z][a-z]))'
    replacement: $1
  # Values that end elsewhere than at a space: a header's, and one in the query of a URL.
  - needs: <MARK>
    pattern: '((?i:authorization|cookie)<NAMED>: *)[^\s"''\\](?:<INNER_STRING>|\\*"\w|[^\r\n"\\]|\\+[^"\\rn])*|([?&]<WHOLE_NAME>=)[^\s&"''\\](?:[^\s&"\\]|\\*"\w)*'
    replacement: $1$2*
  # The same headers as pairs: a scheme with its credentials, and several cookies.
  - needs: <MARK>
    pattern: '((?i:authorization)<NAMED>=)[a-zA-Z][\w<NAMED>-]* +[^\s="\\]+=*([\s,\]}"\\]|$)|((?i:cookie)<NAMED>=)[^\s"''\\](?:<UNQUOTED>*; )+<UNQUOTED>+'
    replacement: $1$3*$2
  # Several words in a connection string, in a line that has nothing else, or in a variable that a shell's trace quotes
  # with its name. There an option is no such word: sh -c 'PGPASSWORD=VALUE psql -h db'.
  - needs: <MARK>
    pattern: '(;<WHOLE_NAME>=)[^\s"''\\;={]+(?: [^\s"\\;=]+)+(;)|((?:^|\n) *<WHOLE_NAME>: +)[^\s"''\\:=|>]+(?: [^\s"\\:=]+)+((?m:\r?$))|(''[A-Z\d_<NAMED>]*<NAMED>=)<PLAIN>+(?: +(?:-|[^\s"''\\=-][^\s"''\\=]*))+('')'
    replacement: $1$3$5*$2$4$6
  # JSON whose quotes a web server or a CSV file has encoded.
  - needs: <MARK>
    pattern: '(<NAMED>(?:<ENCODED_QUOTE>)(?::|%3[Aa])(?: |%20)?(?:<ENCODED_QUOTE>))(?:[^"\\]|\\+[^"\\])+?(<ENCODED_QUOTE>|\\*"|$)'
    replacement: $1*$2
  # A number, list or map of JSON, and an element of XML.
  - find: keys
    needs: <MARK>
    pattern: '(<TEXT_KEY>)(?:((\\*")\s*:\s*)-?\d[^\s"\\,\]}]*|((")\s*:\s*)(?:\[\]string)?(?:<NESTED>)|((\\+")\s*:\s*)(?:\[\]string)?(?:<ESCAPED_NESTED>)|((?: [\w:]+=[^<>]*)?>)(?:<!\[CDATA\[.*?\]\]>|[^<]+)(</))'
    replacement: $1$2$3$4$5$6$7$8*$3$5$7$9
  # A name and its value.
  - find: keys
    needs: <MARK>
    pattern: '(<TEXT_KEY>)(?:(\]?''?\]?<ASSIGN>|\\*"\]?\s*=>?\s*|\\*";s:\d+:)|(\]?\\*"<ASSIGN>)(<BEFORE_QUOTE><QUOTE>))'
    replacement: $1$2$3<VALUE>$4
  # --password VALUE, also with one dash, and in a printed list.
  - needs: <MARK>
    pattern: '((?:^|[^\w<NAMED>]|\\[nrt])-<WHOLE_NAME>)(?:( +|<QUOTE>?\s*,\s*)([^\s-])|(<QUOTE> +(?:a\d+=)?)(<QUOTE>))'
    replacement: $1$2$4<VALUE>$3$5
  # In a sentence or in SQL: a password in quotes or with a digit, and a random text after any name.
  - needs: <MARK>
    pattern: '((?i:pass(?:word|wd|phrase)?)<NAMED>)(?:(\s+(?:is |to )?|\()([EN]?''|\\*"\w)|(<VERB>)(<PLAIN>{4,}[A-Za-z&!@#%*]\d|<PLAIN>*\d[A-Za-z&!@#%*]<PLAIN>{4}))'
    replacement: $1$2$4<VALUE>$3$5
  - needs: <MARK>
    pattern: '(<NAMED><VERB>)(<QUOTE>?(?:[\w.+/~-]*?<RANDOM>|[\da-f]{8}-[\da-f]{4}-))'
    replacement: $1<VALUE>$2
  # A whole element of a list.
  - needs: <MARK>
    pattern: '^<VALUE>(?s:.+)'
    replacement: '*'
  # A value in quotes, at each level of escaping. With only punctuation after it, a quote ends a string around the text.
  - find: keys
    needs: <MARK>
    pattern: '<VALUE>(<BEFORE_QUOTE>)(?:(")[\s,:\]}]*(?:[^"\\\s,:\]}]|\\.)<CHARACTER>*|(\\")[\s,:\]}]*(?:[^"\\\s,:\]}]|\\\\<CHARACTER>|\\[^"\\])<ESCAPED_CHARACTER>*|(\\{3,}")[\s,:\]}]*(?:[^"\\\s,:\]}]|\\+[^"\\])(?:[^"\\]|\\+[^"\\])*|(\\*"\\*")\w(?:[^"\\]|\\+[^"\\])*|('')(?:[^''\\]|\\.|'''')+|(`)[^`"]+)'
    replacement: $1$2$3$4$5$6$7*
  # A value without quotes.
  - find: keys
    needs: <MARK>
    pattern: '<VALUE>(?:(?i:basic|bearer|negotiate|(?:token|apikey)<NAMED>?) +<UNQUOTED>+|<BRACKETED>|<YAML_BLOCK>|(?:[^\s"''\\<MASK><VALUE>]|\\+[^\s"\\])<UNQUOTED>*)'
    replacement: '*'
  - find: keys
    pattern: '<NAMED>|<VALUE>'
    replacement: ''
  # The shapes come after the names, whose rules skip a value that starts with a mask.
  - hints: [bearer]
    pattern: '((?i:bearer))( (?i:auth(?:entication|orization)|credentials?|challenge|required)<WORD_BREAK>| [a-z_]+=[^\s=])'
    replacement: $1<NAMED>$2
  - hints: [bearer, {basic: ['basic [\w+/\\]{8}']}]
    pattern: '((?i:bearer)(?:\s+|%20|\\+t))[\w.~+/=%-][^\s"''\\,;)\]}<>]{7,}|([Bb]asic )[\w+/]{2,}[A-Z\d][\w+/]{0,3}[A-Z\d][\w+/]{4,}=*'
    replacement: $1$2*
  - hints: [bearer]
    pattern: '<NAMED>'
    replacement: ''
  # Addresses that are a credential: the webhooks of Slack, Discord and Teams, and Telegram's bots.
  - hints: [{hook: ['hooks\.[\w.-]+\\*/(?:services|workflows|triggers)', 'discord.*webhooks', webhookb2]}, ':aa[\w-]{30}']
    pattern: '(hooks\.[\w.-]+\\*/(?:services|workflows|triggers)\\*/|discord(?:app)?\.com\\*/api\\*/webhooks\\*/|\.office\.com\\*/webhookb2\\*/)(?:[\w@-]|\\*/)+|\d{8,}:AA[\w-]{30,}'
    replacement: $1*
