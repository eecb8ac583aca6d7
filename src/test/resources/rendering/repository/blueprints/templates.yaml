# Every template function and action.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: templates}
spec:
  extends: root
  parameters:
    - {name: zones, type: list, default: [north, east, south]}
    - {name: none, type: list, default: []}
    - {name: ports, type: map, default: {zeta: 3, Alpha: 1, beta: 2, "10": 10, "9": 9}}
    - {name: unset, type: string}
  config:
    processors:
      probe/templates:
        lookups:
          - '[[ attr "rack" ]]'
          - '[[ attrOr "row" "no row" ]]'
          - '[[ hasAttr "rack" ]]'
          - '[[ param "zones" ]]'
          - '[[ .params.unset ]]'
          - '[[ .params.unset | default 7 ]]'
          - '[[ 0 | default "zero" ]]'
          - '[[ attr "rack" | required "no rack" ]]'
          - '[[ index .agent.attributes "absent" ]]'
        strings:
          - '[[ upper "größe ǆ" ]] [[ lower "ÀΣ İ" ]]'
          - '[[ trim " \t padded\u00a0\n" ]]'
          - '[[ "db-07.lan" | trimPrefix "db-" | trimSuffix ".lan" ]]'
          - '[[ replace "/" "::" "a/b/" ]] [[ replace "" "." "xy" ]]'
          - '[[ list (contains "or" "north") (hasPrefix "x" "north") (hasSuffix "th" "north") ]]'
          - '[[ split ";" ";a;;b" ]]'
          - '[[ join "|" (list 1 2.5 true "x") ]]'
          - '[[ print 1 2 "x" 3.0 false ]]'
          - '[[ println "a" 1 ]]'
          - '[[ printf "%6.2f|%-4d|%04x|%+d|%e|%g" 3.14159 7 255 1 1234.5 1e21 ]]'
          - '[[ printf "%q|%5s|%t|%v|%c|%U|%b|%o|%%" "a\"é\n" "ab" true 1.5 65 233 5 8 ]]'
          - '[[ urlquery "q=a b/ü" ]]'
          - '[[ `raw\n` ]] [[ ''a'' ]] [[ 0x1F ]] [[ 1_000 ]] [[ 1e3 ]]'
        collections:
          - '[[ list ]]'
          - '[[ dict "b" (list 1 (dict "c" nil)) "a" 1 "a" 2 ]]'
          - '[[ concat .params.zones .params.unset (list "west") ]]'
          - '[[ index .params.zones 2 ]] [[ index .params.ports "beta" ]]'
          - '[[ index .params.ports "absent" ]]'
          - '[[ slice .params.zones 1 2 ]]'
          - '[[ slice "collector" 3 ]] [[ len "añ" ]] [[ len .params.ports ]]'
        conversions:
          - '[[ int (attr "rack") ]]'
          - '[[ list (int 8.0) (int true) (float "1e-7") (float "4") (float "1e21") (bool "T") ]]'
          - '[[ list (str 12) (str true) (str 0.1) (str .params.unset) (str .params.zones) ]]'
          - '[[ toJson (dict "z" "<&>\u2028" "a" .params.ports "f" 1e-7) ]]'
        arithmetic:
          - '[[ list (add 1 2 3) (sub 1 2 3) (mul 65536 65536) (div -9 2) (mod -9 2) ]]'
          - '[[ list (and 1 "") (or 0 "" "last") (not .params.none) ]]'
          - '[[ list (eq "b" "a" "b") (ne 1 2) (lt "Z" "a") (le 2 2) (gt 0.5 1.5) (ge "10" "9") ]]'
        actions:
          - '[[ if .params.none ]]a[[ else if .params.zones ]]b[[ else ]]c[[ end ]]'
          - '[[ with .params.unset ]]set[[ else ]]unset[[ end ]] [[ with attr "rack" ]]<[[ . ]]>[[ end ]]'
          - '[[ range $key, $port := .params.ports ]][[ $key ]]=[[ $port ]];[[ end ]]'
          - '[[ range .params.none ]]x[[ else ]]empty[[ end ]]'
          - '[[ range .params.zones ]][[ if eq . "north" ]][[ continue ]][[ end ]][[ . ]]@[[ $.fleet.name ]][[ break ]][[ end ]]'
          - '[[ $sum := 0 ]][[ range $i, $zone := .params.zones ]][[ $sum = add $sum $i ]][[ end ]][[ $sum ]]'
          - 'a  [[- /* comment */ -]]  b  [[- " c " -]]  d'
          - ' [[ 5 ]]'
          - '[[ 5 ]][[ 6 ]]'
          - '[[ "[[" ]] literal ]] \[[^\]]+\] ${env:HOME} $${kept}'
          - |
            [[ range .params.zones -]]
            zone [[ . ]]
            [[ end -]]
